package dev.weir.engine.execution.duckdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.testing.TestingDeletes;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeleteBitmapTest {
  private static final long PAGE = 1L << BitmapFile.PAGE_SHIFT;

  @TempDir Path folder;

  private Path file() {
    return folder.resolve("bitmap");
  }

  private DeleteBitmap open(Iterable<Long> positions) throws IOException {
    return DeleteBitmap.open(BitmapFile.write(file(), each -> positions.forEach(each::accept)));
  }

  private static List<Long> positionsOf(DeleteBitmap bitmap) {
    List<Long> positions = new ArrayList<>();
    bitmap.forEach(positions::add);
    return positions;
  }

  @Test
  void shouldTestPositionsAndHandlesInAnyOrder() throws Exception {
    TreeSet<Long> deleted = new TreeSet<>(List.of(0L, 63L, 64L, PAGE - 1, PAGE, 1L << 33));
    new Random(1).longs(1_000, 3 * PAGE - 2_000, 3 * PAGE + 2_000).forEach(deleted::add);
    DeleteBitmap bitmap = open(deleted);
    String query =
        """
        SELECT p FROM (
          SELECT DISTINCT h, d + step AS p
          FROM unnest(%s) a(d), unnest([0, 1, 64, %s]) b(step), unnest([0, %s]) c(h)
          ORDER BY hash(h, p) LIMIT 100000)
        WHERE NOT %s ORDER BY p"""
            .formatted(deleted, PAGE, bitmap.handle(), LiveRowFunction.call("h", "p"));

    List<Long> found = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = connection.createStatement()) {
      LiveRowFunction.register(connection.unwrap(DuckDBConnection.class));
      try (ResultSet rows = statement.executeQuery(query)) {
        while (rows.next()) {
          found.add(rows.getLong(1));
        }
      }
      String adjacent =
          "SELECT list(p ORDER BY p)::VARCHAR FROM range(5, %s) t(p) WHERE NOT %s"
              .formatted(4 * PAGE, LiveRowFunction.call(Long.toString(bitmap.handle()), "p"));
      try (ResultSet rows = statement.executeQuery(adjacent)) {
        assertThat(rows.next()).isTrue();
        assertThat(rows.getString(1)).isEqualTo(deleted.subSet(5L, 4 * PAGE).toString());
      }
    }

    assertThat(found).isEqualTo(List.copyOf(deleted)).isEqualTo(positionsOf(bitmap));
    assertThat(deleted).allMatch(each -> bitmap.contains(each + 1) == deleted.contains(each + 1));
    assertThat(bitmap.count()).isEqualTo(deleted.size());
    bitmap.release();
  }

  @Test
  void shouldRereadAndVerifyPagesThatExceedTheCache() throws IOException {
    List<Long> deleted = LongStream.range(0, 1_100).mapToObj(i -> i * PAGE + i).toList();
    DeleteBitmap bitmap = open(deleted);
    assertThat(positionsOf(bitmap)).isEqualTo(deleted);
    assertThat(positionsOf(bitmap)).isEqualTo(deleted);

    byte[] stored = Files.readAllBytes(file());
    stored[5] ^= 1;
    Files.write(file(), stored);

    assertThatThrownBy(() -> positionsOf(bitmap)).isInstanceOf(WeirException.class);
    assertThat(bitmap.isDamaged()).isTrue();
    bitmap.release();
  }

  @Test
  void shouldEvictOnlyOldPagesWhileTheCacheHasRoom() throws IOException {
    DeleteBitmap bitmap = open(List.of(1L, PAGE + 2, 2 * PAGE + 3));
    long start = System.nanoTime();
    long later = start + Duration.ofMinutes(6).toNanos();
    long[] old = bitmap.loadPage(0, () -> start);
    long[] recent = bitmap.loadPage(1, () -> start + Duration.ofMinutes(2).toNanos());

    assertThat(bitmap.loadPage(2, () -> later)).startsWith(1L << 3);

    assertThat(bitmap.loadPage(1, () -> later)).isSameAs(recent);
    assertThat(bitmap.loadPage(0, () -> later)).isNotSameAs(old).isEqualTo(old);
    bitmap.release();
  }

  @Test
  void shouldRunAStatementWhoseBitmapsExceedTheCache() throws IOException {
    TestingIcebergWarehouse warehouse = new TestingIcebergWarehouse(folder);
    try (TestingEngine engine = TestingEngine.evictingDeletes(folder, warehouse)) {
      warehouse.table("t", Types.NestedField.required(1, "id", Types.LongType.get()));
      TestingDeletes deletes = new TestingDeletes(warehouse, folder);
      for (int i = 0; i < 3; i++) {
        deletes.byPosition("t", warehouse.insert("t", "VALUES (10::BIGINT), (1)"), List.of(0L));
      }

      assertThat(engine.rows("SELECT sum(id) FROM t")).containsExactly("3");
      assertThat(engine.rows("SELECT sum(id) FROM t")).containsExactly("3");
      try (Stream<Path> files = Files.walk(folder)) {
        assertThat(files.filter(file -> file.toString().endsWith(".bitmap"))).hasSize(1);
      }
    }
  }

  @Test
  void shouldOutliveEvictionWhilePinned() throws IOException {
    DeleteBitmap bitmap = open(List.of(5L));
    Runnable unpin = DeleteBitmap.pin(List.of(bitmap));
    Runnable repeated = DeleteBitmap.pin(List.of(bitmap));
    repeated.run();
    repeated.run();

    bitmap.release();
    assertThat(positionsOf(DeleteBitmap.of(bitmap.handle()))).containsExactly(5L);

    unpin.run();
    assertThat(file()).doesNotExist();
    assertThatThrownBy(() -> DeleteBitmap.of(bitmap.handle())).isInstanceOf(WeirException.class);
  }
}
