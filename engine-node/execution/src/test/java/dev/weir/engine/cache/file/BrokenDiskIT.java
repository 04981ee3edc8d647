package dev.weir.engine.cache.file;

import static dev.weir.engine.cache.file.TestingFiles.reads;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.engine.execution.scan.DataFileLocator.Lease;
import dev.weir.storage.TestingDisk;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.apache.iceberg.DataFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the file cache on a disk that is smaller than the cache limit, or not writable. */
@Timeout(60)
class BrokenDiskIT {
  private static final int FILE_BYTES = 100_000;

  @TempDir Path root;
  private TestingDisk disk;
  private TestingGatedStore store;
  private FileCacheWithFallback cache;
  private final CollectorRegistry metrics = new CollectorRegistry();

  @BeforeEach
  void open() throws IOException {
    disk = TestingDisk.mount(root.resolve("disk"), 4 * FILE_BYTES);
    store = new TestingGatedStore(root.resolve("store"));
    EngineConfig config = TestingFiles.config(disk.folder(), 1L << 30, 2);
    cache =
        FileCacheWithFallback.open(
            RangeSource.of(store), config, PeerCaches.NONE, new FileCacheMetrics(metrics));
  }

  @AfterEach
  void close() throws IOException {
    if (cache != null) {
      cache.close();
    }
    if (store != null) {
      store.close();
    }
    if (disk != null) {
      disk.close();
    }
  }

  private void assertReadable(char name) throws IOException {
    DataFile file = TestingFiles.file(store, name, FILE_BYTES);
    try (Lease lease = cache.lease(reads(file), Instant.now().plusSeconds(30))) {
      assertThat(lease.pathsOf(file.location())).containsExactly(cache.pathOf(file.location()));
      assertThat(Files.readString(Path.of(cache.pathOf(file.location()))))
          .isEqualTo(String.valueOf(name).repeat(FILE_BYTES));
    }
  }

  private double evicted() {
    return metrics.getSampleValue("weir_file_cache_evictions_total");
  }

  @Test
  void shouldCacheOnlyWhatFitsOnTheDisk() throws Exception {
    for (char name = 'a'; name <= 'h'; name++) {
      assertReadable(name);
    }

    assertThat(evicted()).isBetween(4.0, 7.0);
    assertThat(cache.pathOf(store.locationOf("h.parquet"))).startsWith(disk.folder().toString());
  }

  @Test
  void shouldFallBackToMemoryWhileTheDiskIsUnwritable() throws Exception {
    assertReadable('a');
    disk.makeReadOnly();

    assertReadable('b');
    assertThat(cache.pathOf(store.locationOf("b.parquet")))
        .doesNotStartWith(disk.folder().toString());

    // Files already cached on disk are still read from disk.
    long reads = store.reads();
    assertReadable('a');
    assertThat(store.reads()).isEqualTo(reads);
  }

  @Test
  void shouldFallBackToMemoryWhenOtherProcessesFillTheDisk() throws Exception {
    disk.leaveFree(0);

    assertReadable('a');
    assertReadable('b');
  }
}
