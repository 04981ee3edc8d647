package dev.weir.engine.cache.file;

import static dev.weir.engine.cache.file.TestingTableFile.allocatedBytes;
import static dev.weir.engine.cache.file.TestingTableFile.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.engine.execution.scan.DataFileLocator.Lease;
import dev.weir.engine.planner.FileRead;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.apache.iceberg.DataFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the cache stores only the columns that are read. */
@Timeout(60)
@EnabledOnOs(OS.LINUX) // other systems cache whole files
class ColumnCacheIT {
  private static final String SUM = "SELECT sum(c)::VARCHAR || count(c)";
  private static final String TEXTS = "SELECT string_agg(DISTINCT b ORDER BY b)";
  private static final String NESTED = "SELECT sum(d.y)::VARCHAR";

  @TempDir Path root;
  private TestingGatedStore store;
  private FileCache cache;
  private DataFile file;
  private String original;

  @BeforeEach
  void open() throws Exception {
    store = new TestingGatedStore(root.resolve("store"));
    file = TestingTableFile.write(store, root, 0);
    original = file.location().substring("file://".length());
    open(100 << 20);
  }

  private void open(long bytesMax) {
    cache = TestingFiles.cache(store, root, bytesMax, 4);
  }

  @AfterEach
  void close() {
    cache.close();
    store.close();
  }

  private Lease lease(Integer... columns) {
    return cache.lease(List.of(new FileRead(file, Set.of(columns))), Instant.now().plusSeconds(30));
  }

  private String copy() {
    return cache.pathOf(file.location());
  }

  @Test
  void shouldFetchOnlyTheColumnsThatAreRead() throws Exception {
    try (Lease ignored = lease(3)) {
      assertThat(query(SUM, copy())).isEqualTo(query(SUM, original));
      assertThat(store.bytes()).isLessThan(file.fileSizeInBytes() * 2 / 3);
      // Reading an uncached column fails instead of returning wrong data.
      assertThatThrownBy(() -> query(TEXTS, copy())).hasMessageContaining("Invalid data");
    }
    long before = store.bytes();

    try (Lease ignored = lease(2, 3)) {
      assertThat(query(TEXTS, copy())).isEqualTo(query(TEXTS, original));
      assertThat(query(SUM, copy())).isEqualTo(query(SUM, original));
    }
    long texts = store.bytes() - before;
    lease(2, 3).close();

    assertThat(texts).isPositive().isLessThan(file.fileSizeInBytes() / 4);
    assertThat(store.bytes() - before).isEqualTo(texts);
  }

  @Test
  void shouldFetchAllFieldsOfANestedColumn() throws Exception {
    try (Lease ignored = lease(4)) {
      assertThat(query(NESTED, copy())).isEqualTo(query(NESTED, original));
    }
  }

  @Test
  void shouldFetchOnlyTheFooterWhenNoColumnIsNeeded() throws Exception {
    try (Lease ignored = lease()) {
      assertThat(query("SELECT count(*)", copy())).isEqualTo("" + TestingTableFile.ROWS);
    }

    assertThat(store.reads()).isEqualTo(1);
    assertThat(allocatedBytes(copy())).isLessThan(100_000);
  }

  @Test
  void shouldFreeTheDiskSpaceOfAnEvictedColumn() throws Exception {
    lease(3).close();
    long room = cache.bytes() + 100_000;
    cache.close();
    open(room);

    for (int round = 0; round < 2; round++) {
      try (Lease ignored = lease(4)) {
        assertThat(query(NESTED, copy())).isEqualTo(query(NESTED, original));
        assertThat(allocatedBytes(copy())).isLessThan(room);
      }
      try (Lease ignored = lease(3)) {
        assertThat(query(SUM, copy())).isEqualTo(query(SUM, original));
        assertThat(allocatedBytes(copy())).isLessThan(room);
      }
    }
    assertThat(store.bytes()).isGreaterThan(2 * file.fileSizeInBytes());
  }

  @Test
  void shouldRetainColumnsAcrossARestart() throws Exception {
    lease(2, 3).close();
    long bytes = cache.bytes();
    cache.close();
    long before = store.bytes();

    open(100 << 20);

    assertThat(cache.bytes()).isEqualTo(bytes);
    try (Lease ignored = lease(2, 3)) {
      assertThat(query(TEXTS, copy())).isEqualTo(query(TEXTS, original));
      assertThat(query(SUM, copy())).isEqualTo(query(SUM, original));
    }
    assertThat(store.bytes() - before).as("the footer").isLessThan(300_000);
  }
}
