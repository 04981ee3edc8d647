package dev.weir.engine.result;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryStats;
import dev.weir.engine.result.ResultSpool.ResultWriter;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.OutageWait;
import dev.weir.storage.PutCondition;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.ipc.ArrowStreamReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Results in the object store, where the next start of a gateway finds them, and the other gateways
 * do. Their names say all that they depend on, so they are right for as long as they are there.
 * Whatever is the matter with the store costs a result, never a query. Thread-safe.
 */
public final class SharedResults implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SharedResults.class);
  private static final String FOLDER = "results/";

  /** What others have written is seen as late as that. */
  private static final Duration LOOKED_EVERY = Duration.ofSeconds(30);

  /** So long the first queries wait to know what is there. */
  private static final long FIRST_LOOK_SECONDS = 1;

  /** Nobody asks for older ones, and they may hold rows that were deleted since. */
  private static final Duration AGE_MAX = Duration.ofDays(7);

  private static final int RESULTS_MAX = 20_000;
  private static final int LISTED_AT_ONCE = 1_000;
  private static final int WAITING_MAX = 100;
  private static final int HEADER_BYTES_MAX = 1 << 20;
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  /**
   * A result that was there.
   *
   * @param result with a reference for the caller
   * @param stats of the run that made it
   */
  public record Found(StoredResult result, QueryStats stats) {}

  private final ObjectStore store;
  private final ResultSpool spool;
  private final BufferAllocator allocator;
  private final long bytesMax;
  private final String folder;
  private final Set<String> known = ConcurrentHashMap.newKeySet();
  private final CountDownLatch looked = new CountDownLatch(1);
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("shared-results").factory());
  private final ThreadPoolExecutor writer =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(WAITING_MAX),
          Thread.ofPlatform().daemon().name("shared-results-writer").factory());

  private SharedResults(
      ObjectStore store,
      ResultSpool spool,
      BufferAllocator allocator,
      long bytesMax,
      String program) {
    this.store = store;
    this.spool = spool;
    this.allocator = allocator;
    this.bytesMax = bytesMax;
    this.folder = FOLDER + program + "/";
  }

  /**
   * Opens them.
   *
   * @param spool where those are kept that are read
   * @param bytesMax of all of them; beyond it the oldest are deleted
   * @param program names the program that makes them: another one may answer otherwise
   */
  public static SharedResults open(
      ObjectStore store,
      ResultSpool spool,
      BufferAllocator allocator,
      long bytesMax,
      String program) {
    SharedResults results = new SharedResults(store, spool, allocator, bytesMax, program);
    var unused =
        results.timer.scheduleWithFixedDelay(
            results::look, 0, LOOKED_EVERY.toSeconds(), TimeUnit.SECONDS);
    return results;
  }

  /** The result of that name; null when there is none, or none that can be read. */
  public @Nullable Found find(String name) {
    try {
      boolean ignored = looked.await(FIRST_LOOK_SECONDS, TimeUnit.SECONDS);
      return known.contains(name) ? OutageWait.atMost(Duration.ZERO, () -> read(name)) : null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    } catch (IOException | RuntimeException e) {
      known.remove(name);
      LOG.info("shared-results.read name=" + name, e);
      return null;
    }
  }

  private Found read(String name) throws IOException {
    try (DataInputStream in =
            new DataInputStream(new BufferedInputStream(store.open(folder + name, 0)));
        ResultWriter copy = spool.open(name, bytesMax)) {
      int length = in.readInt();
      if (length < 0 || length > HEADER_BYTES_MAX) {
        throw new IOException("no result");
      }
      QueryStats stats = JSON.readValue(in.readNBytes(length), QueryStats.class);
      try (ArrowStreamReader reader = new ArrowStreamReader(in, allocator)) {
        copy.start(reader.getVectorSchemaRoot().getSchema());
        while (reader.loadNextBatch()) {
          copy.batch(reader.getVectorSchemaRoot());
        }
      }
      return new Found(copy.finish(stats.truncated()), stats);
    }
  }

  /** Has a result written, unless it is there or too much is waiting. Returns at once. */
  public void offer(String name, StoredResult result, QueryStats stats) {
    if (!known.add(name)) {
      return;
    }
    StoredResult held;
    try {
      held = result.retain();
    } catch (WeirException expired) {
      known.remove(name);
      return;
    }
    try {
      writer.execute(() -> write(name, held, stats));
    } catch (RejectedExecutionException busy) {
      known.remove(name);
      held.close();
    }
  }

  private void write(String name, StoredResult result, QueryStats stats) {
    try (result) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      DataOutputStream out = new DataOutputStream(bytes);
      byte[] header = JSON.writeValueAsBytes(stats);
      out.writeInt(header.length);
      out.write(header);
      result.writeArrow(out);
      store.put(folder + name, bytes.toByteArray(), PutCondition.NONE);
    } catch (IOException | RuntimeException e) {
      known.remove(name);
      LOG.info("shared-results.write name=" + name, e);
    }
  }

  /** Finds out what is there, and deletes what is too old or too much. */
  private void look() {
    try {
      Set<String> before = new HashSet<>(known);
      List<ObjectInfo> all = list();
      all.sort(Comparator.comparingLong(ObjectInfo::modifiedEpochMillis).reversed());
      long oldest = System.currentTimeMillis() - AGE_MAX.toMillis();
      List<String> surplus = new ArrayList<>();
      long bytes = 0;
      int count = 0;
      for (ObjectInfo result : all) {
        bytes += result.size();
        if (bytes > bytesMax || ++count > RESULTS_MAX || result.modifiedEpochMillis() < oldest) {
          surplus.add(result.key());
        } else if (result.key().startsWith(folder)) {
          String name = result.key().substring(folder.length());
          known.add(name);
          before.remove(name);
        }
      }
      // Those that are being written are not listed yet: they are missed once, and made again.
      known.removeAll(before);
      store.delete(surplus);
    } catch (IOException | RuntimeException e) {
      LOG.info("shared-results.look", e);
    } finally {
      looked.countDown();
    }
  }

  private List<ObjectInfo> list() throws IOException {
    List<ObjectInfo> all = new ArrayList<>();
    String last = "";
    while (true) {
      List<ObjectInfo> some = store.list(FOLDER, last, LISTED_AT_ONCE);
      all.addAll(some);
      if (some.size() < LISTED_AT_ONCE) {
        return all;
      }
      last = some.getLast().key();
    }
  }

  /** Stops. Results that wait to be written are not. */
  @Override
  public void close() {
    timer.shutdownNow();
    writer.shutdownNow();
  }
}
