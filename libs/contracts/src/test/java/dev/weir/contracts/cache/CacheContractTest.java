package dev.weir.contracts.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.cache.CacheKey.Kind;
import io.prometheus.client.CollectorRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The behavior of a {@link SharedCache} on every {@link CacheBackend}. */
@Timeout(60)
public abstract class CacheContractTest {
  protected static final long BYTES_MAX = 1 << 20;
  protected static final CacheKey KEY = CacheKey.of(Kind.THUMBNAIL, "a");

  protected final CollectorRegistry metrics = new CollectorRegistry();
  private final List<SharedCache> opened = new ArrayList<>();
  private volatile Duration advanced = Duration.ZERO;
  private final InstantSource clock = () -> Instant.now().plus(advanced);
  protected CacheBackend backend;
  protected SharedCache cache;

  /** Opens a back end on this test's store, which is empty at first. */
  protected abstract CacheBackend open(long bytesMax, InstantSource time) throws Exception;

  @BeforeEach
  protected void openCache() throws Exception {
    backend = open(BYTES_MAX, clock);
    // Connects without the cache's timeout, which a busy machine could exceed.
    assertThat(backend.find("none")).isEmpty();
    cache = new SharedCache(backend, clock, metrics);
    opened.add(cache);
  }

  @AfterEach
  protected void closeCaches() {
    opened.forEach(SharedCache::close);
  }

  /** Opens the cache of another process. */
  protected SharedCache openAnother() throws Exception {
    CacheBackend second = open(BYTES_MAX, clock);
    assertThat(second.find("none")).isEmpty();
    opened.add(new SharedCache(second, clock, new CollectorRegistry()));
    return opened.getLast();
  }

  protected void advance(Duration time) {
    advanced = advanced.plus(time);
  }

  protected static byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  protected static void await(Callable<Boolean> condition) throws Exception {
    while (!condition.call()) {
      Thread.sleep(10);
    }
  }

  protected double count(String metric) {
    return metrics.getSampleValue(
        "weir_shared_cache_" + metric + "_total",
        new String[] {"kind"},
        new String[] {KEY.kind().label()});
  }

  @Test
  protected void shouldReturnTheLatestValueOfAKey() {
    assertThat(cache.find(KEY)).isEmpty();

    for (int length : new int[] {70_000, 0, 300}) {
      assertThat(cache.put(KEY, bytes(length))).isTrue();
      assertThat(cache.find(KEY)).contains(bytes(length));
    }

    assertThat(List.of(count("hits"), count("misses"), count("failures")))
        .containsExactly(3.0, 1.0, 0.0);
  }

  @Test
  protected void shouldSeparateKindsAndInputs() {
    cache.put(CacheKey.of(Kind.EXPORT, "ab", "c"), bytes(10));

    assertThat(cache.find(CacheKey.of(Kind.EXPORT, "a", "bc"))).isEmpty();
    assertThat(cache.find(CacheKey.of(Kind.REPORT, "ab", "c"))).isEmpty();
  }

  @Test
  protected void shouldShareEntriesExactlyIfItSaysSo() throws Exception {
    SharedCache other = openAnother();
    cache.put(KEY, bytes(10));

    assertThat(other.find(KEY).isPresent()).isEqualTo(cache.isShared());
    advance(Duration.ofMinutes(1));
    await(() -> other.findIfKnown(KEY).isPresent() == cache.isShared());
  }

  @Test
  protected void shouldExpireEachKindAfterItsLifetime() {
    CacheKey report = CacheKey.of(Kind.REPORT, "a");
    cache.put(report, bytes(10));
    cache.put(KEY, bytes(10));

    advance(Kind.REPORT.lifetime().plusSeconds(1));
    assertThat(cache.find(report)).isEmpty();
    assertThat(cache.find(KEY)).isPresent();

    advance(Kind.THUMBNAIL.lifetime());
    assertThat(cache.find(KEY)).isEmpty();
  }

  @Test
  protected void shouldRefuseAnOversizedValue() {
    assertThat(cache.put(KEY, bytes((int) cache.entryBytesMax() + 1))).isFalse();

    assertThat(cache.find(KEY)).isEmpty();
    assertThat(cache.put(KEY, bytes((int) cache.entryBytesMax()))).isTrue();
  }

  @Test
  protected void shouldEvictEntriesBeyondItsSize() throws Exception {
    byte[] value = bytes(100_000);
    List<CacheKey> keys =
        IntStream.range(0, 25).mapToObj(i -> CacheKey.of(Kind.RESULT, "k" + i)).toList();

    keys.forEach(key -> assertThat(cache.put(key, value)).isTrue());

    await(() -> present(keys) * value.length <= BYTES_MAX);
    assertThat(present(keys)).isGreaterThan(5);
  }

  @Test
  protected void shouldCountAReplacedValueOnce() {
    CacheKey replaced = CacheKey.of(Kind.RESULT, "replaced");
    cache.put(KEY, bytes(10));

    IntStream.range(0, 15).forEach(i -> cache.put(replaced, bytes(100_000)));

    assertThat(cache.find(KEY)).isPresent();
  }

  private long present(List<CacheKey> keys) {
    return keys.stream().filter(key -> cache.find(key).isPresent()).count();
  }

  @Test
  protected void shouldMissADamagedEntry() throws Exception {
    cache.put(KEY, bytes(100));
    byte[] stored = backend.find(KEY.path()).orElseThrow().clone();
    stored[50] = (byte) ~stored[50];

    for (byte[] damaged : List.of(stored, new byte[3])) {
      backend.put(KEY.path(), damaged, Duration.ofMinutes(1));
      assertThat(cache.find(KEY)).isEmpty();
    }
    assertThat(cache.isAvailable()).isTrue();
  }
}
