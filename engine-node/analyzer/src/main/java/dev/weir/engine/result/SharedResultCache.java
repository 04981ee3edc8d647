package dev.weir.engine.result;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.task.PeriodicTask;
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
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.ipc.ArrowStreamReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A query result cache in the object store, shared among gateways and across restarts. A cache
 * entry's name is derived from everything that the result depends on, so entries are never stale. A
 * failure of the object store causes a cache miss, never a query failure. Thread-safe.
 */
public final class SharedResultCache implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SharedResultCache.class);
  private static final String ROOT_PREFIX = "results/";

  /**
   * How often the cached results in the object store are listed. A result cached by another gateway
   * becomes visible here within this interval.
   */
  private static final Duration LIST_INTERVAL = Duration.ofSeconds(30);

  /**
   * How long a query that arrives just after startup waits for the first listing of the cached
   * results in the object store.
   */
  private static final long FIRST_LIST_WAIT_SECONDS = 1;

  /**
   * Cached results are deleted after this age. Older results are rarely requested and may contain
   * rows that have since been deleted from their tables.
   */
  private static final Duration AGE_MAX = Duration.ofDays(7);

  private static final int RESULTS_MAX = 20_000;
  private static final int LIST_PAGE_SIZE = 1_000;
  private static final int PENDING_WRITES_MAX = 100;
  private static final int HEADER_BYTES_MAX = 1 << 20;
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  /**
   * A cache hit.
   *
   * @param result the result, which the caller must close
   * @param stats statistics of the execution that produced the result
   */
  public record Hit(StoredResult result, QueryStats stats) {}

  private final ObjectStore store;
  private final ResultSpool spool;
  private final BufferAllocator allocator;
  private final long bytesMax;
  private final String prefix;
  private final Set<String> known = ConcurrentHashMap.newKeySet();
  private final CountDownLatch listed = new CountDownLatch(1);
  private final PeriodicTask indexer =
      PeriodicTask.every("shared-results", LIST_INTERVAL, this::refreshIndex);
  private final ThreadPoolExecutor writer =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(PENDING_WRITES_MAX),
          Thread.ofPlatform().daemon().name("shared-results-writer").factory());

  private SharedResultCache(
      ObjectStore store,
      ResultSpool spool,
      BufferAllocator allocator,
      long bytesMax,
      String buildId) {
    this.store = store;
    this.spool = spool;
    this.allocator = allocator;
    this.bytesMax = bytesMax;
    this.prefix = ROOT_PREFIX + buildId + "/";
  }

  /**
   * Opens the cache.
   *
   * @param spool stores local copies of the results that are read
   * @param bytesMax limit on the total size, beyond which the oldest entries are deleted
   * @param buildId identifies the engine build, because another build may produce different results
   */
  public static SharedResultCache open(
      ObjectStore store,
      ResultSpool spool,
      BufferAllocator allocator,
      long bytesMax,
      String buildId) {
    SharedResultCache results = new SharedResultCache(store, spool, allocator, bytesMax, buildId);
    results.indexer.startNow();
    return results;
  }

  /** Returns the named result, or null if it is absent or unreadable. */
  public @Nullable Hit find(String name) {
    try {
      boolean ignored = listed.await(FIRST_LIST_WAIT_SECONDS, TimeUnit.SECONDS);
      return known.contains(name) ? OutageWait.atMost(Duration.ZERO, () -> read(name)) : null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    } catch (IOException | RuntimeException e) {
      known.remove(name);
      LOG.info("cannot read a cached query result from the object store: name=" + name, e);
      return null;
    }
  }

  private Hit read(String name) throws IOException {
    try (DataInputStream in =
            new DataInputStream(new BufferedInputStream(store.open(prefix + name, 0)));
        ResultWriter copy = spool.open(name, bytesMax)) {
      int length = in.readInt();
      if (length < 0 || length > HEADER_BYTES_MAX) {
        throw new IOException("a cached query result in the object store has an invalid header");
      }
      QueryStats stats = JSON.readValue(in.readNBytes(length), QueryStats.class);
      try (ArrowStreamReader reader = new ArrowStreamReader(in, allocator)) {
        copy.start(reader.getVectorSchemaRoot().getSchema());
        while (reader.loadNextBatch()) {
          copy.batch(reader.getVectorSchemaRoot());
        }
      }
      return new Hit(copy.finish(stats.truncated()), stats);
    }
  }

  /** Writes a result asynchronously, unless it is already stored or the write queue is full. */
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
      store.put(prefix + name, bytes.toByteArray(), PutCondition.NONE);
    } catch (IOException | RuntimeException e) {
      known.remove(name);
      LOG.info("cannot write a query result to the cache in the object store: name=" + name, e);
    }
  }

  /**
   * Refreshes the set of known cached results by listing the object store, and deletes the results
   * that exceed the age, size or count limits.
   */
  private void refreshIndex() throws IOException {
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
        } else if (result.key().startsWith(prefix)) {
          String name = result.key().substring(prefix.length());
          known.add(name);
          before.remove(name);
        }
      }
      // Forget the cached results that the listing did not return. This includes results that are
      // still being written, which costs at most one cache miss each.
      known.removeAll(before);
      store.delete(surplus);
    } finally {
      listed.countDown();
    }
  }

  private List<ObjectInfo> list() throws IOException {
    List<ObjectInfo> all = new ArrayList<>();
    String last = "";
    while (true) {
      List<ObjectInfo> page = store.list(ROOT_PREFIX, last, LIST_PAGE_SIZE);
      all.addAll(page);
      if (page.size() < LIST_PAGE_SIZE) {
        return all;
      }
      last = page.getLast().key();
    }
  }

  /** Stops the background threads and discards pending writes. */
  @Override
  public void close() {
    indexer.close();
    writer.shutdownNow();
  }
}
