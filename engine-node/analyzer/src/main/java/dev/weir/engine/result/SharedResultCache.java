package dev.weir.engine.result;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.cache.CacheBackend;
import dev.weir.contracts.cache.CacheKey;
import dev.weir.contracts.cache.CachedValue;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryStats;
import dev.weir.engine.result.ResultSpool.ResultWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.ipc.ArrowStreamReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The query results in the {@link SharedCache}, where other gateways and later processes find them.
 * A result's name is derived from everything that it depends on, so entries are never stale. A
 * failure causes a cache miss, never a query failure. Thread-safe.
 */
public final class SharedResultCache implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SharedResultCache.class);

  /** A result that is still requested is then written again, because it may have been evicted. */
  private static final Duration REWRITE_INTERVAL = Duration.ofHours(1);

  private static final int PENDING_WRITES_MAX = 100;

  /**
   * A cache hit.
   *
   * @param result the result, which the caller must close
   * @param stats statistics of the execution that produced the result
   */
  public record Hit(StoredResult result, QueryStats stats) {}

  private final SharedCache cache;
  private final ResultSpool spool;
  private final BufferAllocator allocator;
  private final String buildId;
  private final Cache<String, Boolean> written =
      Caffeine.newBuilder()
          .maximumSize(CacheBackend.ENTRIES_MAX)
          .expireAfterWrite(REWRITE_INTERVAL)
          .build();
  private final ThreadPoolExecutor writer =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(PENDING_WRITES_MAX),
          Thread.ofPlatform().daemon().name("shared-results-writer").factory());

  /**
   * Creates the cache.
   *
   * @param cache the caller closes it
   * @param spool stores local copies of the results that are read
   * @param buildId identifies the engine build, because another build may produce different results
   */
  public SharedResultCache(
      SharedCache cache, ResultSpool spool, BufferAllocator allocator, String buildId) {
    this.cache = cache;
    this.spool = spool;
    this.allocator = allocator;
    this.buildId = buildId;
  }

  /** Returns whether the warehouse caches at all. */
  public boolean isEnabled() {
    return cache.isEnabled();
  }

  /** Returns the key of the named result, which also covers the engine build. */
  public CacheKey key(String name) {
    return CacheKey.of(CacheKey.Kind.RESULT, buildId, name);
  }

  /** Returns the named result, or null if it is absent or unreadable. */
  public @Nullable Hit find(String name) {
    Optional<CachedValue<QueryStats>> found =
        cache.findIfKnown(key(name)).flatMap(bytes -> CachedValue.decode(bytes, QueryStats.class));
    if (found.isEmpty()) {
      written.invalidate(name);
      return null;
    }
    try {
      Hit hit = read(name, found.get());
      written.put(name, true);
      return hit;
    } catch (IOException | RuntimeException e) {
      LOG.info("cannot read a query result from the shared cache: name=" + name, e);
      return null;
    }
  }

  private Hit read(String name, CachedValue<QueryStats> value) throws IOException {
    try (ArrowStreamReader reader =
            new ArrowStreamReader(new ByteArrayInputStream(value.content()), allocator);
        ResultWriter copy = spool.open(name, Long.MAX_VALUE)) {
      copy.start(reader.getVectorSchemaRoot().getSchema());
      while (reader.loadNextBatch()) {
        copy.batch(reader.getVectorSchemaRoot());
      }
      return new Hit(copy.finish(value.header().truncated()), value.header());
    }
  }

  /** Writes a result asynchronously, unless it is already stored or the write queue is full. */
  public void offer(String name, StoredResult result, QueryStats stats) {
    if (written.getIfPresent(name) != null
        || !cache.isAvailable()
        || written.asMap().putIfAbsent(name, true) != null) {
      return;
    }
    StoredResult held;
    try {
      held = result.retain();
    } catch (WeirException expired) {
      written.invalidate(name);
      return;
    }
    try {
      writer.execute(() -> write(name, held, stats));
    } catch (RejectedExecutionException busy) {
      written.invalidate(name);
      held.close();
    }
  }

  private void write(String name, StoredResult result, QueryStats stats) {
    try (result) {
      ByteArrayOutputStream arrow = new ByteArrayOutputStream();
      result.writeArrow(arrow);
      byte[] value = new CachedValue<>(stats, arrow.toByteArray()).encode();
      // A result that is too large stays marked, or every hit would encode it again.
      if (value.length <= cache.entryBytesMax() && !cache.put(key(name), value)) {
        written.invalidate(name);
      }
    } catch (IOException | RuntimeException e) {
      written.invalidate(name);
      LOG.info("cannot write a query result to the shared cache: name=" + name, e);
    }
  }

  /** Stops the background thread and discards pending writes. */
  @Override
  public void close() {
    writer.shutdownNow();
  }
}
