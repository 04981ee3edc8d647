package dev.weir.engine.execution.duckdb;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.apache.iceberg.types.Types.NestedField.required;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.testing.TestingDeletes;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests reading merge-on-read tables, in which other engines have deleted rows without rewriting
 * data files.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeletedRowsIT {
  private Path folder;
  private TestingEngine engine;
  private TestingIcebergWarehouse warehouse;
  private TestingDeletes deletes;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    this.folder = folder;
    engine = engine(folder);
    warehouse = engine.warehouse();
    deletes = new TestingDeletes(warehouse, folder);
  }

  TestingEngine engine(Path root) throws Exception {
    return new TestingEngine(root, warehouse(root));
  }

  TestingIcebergWarehouse warehouse(Path root) throws Exception {
    return new TestingIcebergWarehouse(root);
  }

  @AfterAll
  void stop() throws Exception {
    engine.close();
  }

  private DataFile create(String table) {
    warehouse.table(
        table, required(1, "id", Types.LongType.get()), optional(2, "t", Types.StringType.get()));
    return insert(table, 0);
  }

  /** Inserts 10,000 rows, of which every tenth has a null string. */
  private DataFile insert(String table, int from) {
    return warehouse.insert(
        table,
        "SELECT range, CASE WHEN range % 10 = 0 THEN NULL ELSE 't' || range % 100 END FROM range("
            + from
            + "::BIGINT, "
            + (from + 10_000)
            + ")");
  }

  private void assertRows(String table, String where, String expected) {
    String sql = "SELECT count(*), min(id), max(t), sum(id) FROM " + table + " WHERE " + where;
    assertThat(engine.rows(sql)).as(sql).containsExactly(expected);
    engine.hot().setEnabled(true);
    assertThat(engine.rows(sql)).as("hot: " + sql).containsExactly(expected);
    engine.hot().setEnabled(false);
  }

  @Test
  void shouldApplyPositionDeletes() {
    DataFile first = create("positions");
    DataFile second = insert("positions", 10_000);
    deletes.byPosition("positions", first, List.of(0L, 1L, 9_999L));
    deletes.byPosition("positions", first, List.of(2L));
    insert("positions", 20_000);

    assertRows("positions", "true", "29996,3,t99,449974998");
    assertRows("positions", "id < 10", "7,3,t9,42");
    assertRows("positions", "id BETWEEN 19999 AND 20001", "3,19999,t99,60000");
    assertThat(engine.rows("SELECT count(*) FROM positions")).containsExactly("29996");
    assertThat(engine.rows("SELECT t FROM positions WHERE id IN (1, 3, 10003)"))
        .containsExactlyInAnyOrder("t3", "t3");
    assertThat(engine.rows("SELECT id, t FROM positions WHERE id < 5 ORDER BY t, id LIMIT 2"))
        .containsExactly("3,t3", "4,t4");
    assertThat(engine.rows("SELECT id FROM positions ORDER BY id LIMIT 2"))
        .containsExactly("3", "4");
    assertThat(second.recordCount()).isEqualTo(10_000);
  }

  @Test
  void shouldApplyEqualityDeletesToOlderRows() {
    create("equals");
    deletes.byValue("equals", List.of(1), "VALUES (5::BIGINT), (6), (77777)");
    deletes.byValue("equals", List.of(2), "VALUES ('t42'), (NULL)");
    insert("equals", 0);

    // Deleted from the older file: 2 rows by ID, 100 with t42 and 1,000 with a null string. The
    // newer file is unaffected.
    assertRows("equals", "true", "18898,0,t99," + (2 * 49_995_000 - 11 - 499_200 - 4_995_000));
    assertRows("equals", "id = 5", "1,5,t5,5");
    assertRows("equals", "id = 42", "1,42,t42,42");
    assertThat(engine.rows("SELECT count(*) FROM equals WHERE t IS NULL")).containsExactly("1000");
  }

  @Test
  void shouldApplyDeletionVectors() {
    DataFile first = create("vectors");
    deletes.upgrade("vectors");
    deletes.byVector("vectors", first, List.of(0L, 7L));
    long before = deletes.snapshot("vectors");
    deletes.byVector("vectors", first, List.of(8L));

    assertRows("vectors", "id < 10", "7,1,t9,30");
    assertThat(engine.rows("SELECT count(*) FROM vectors AT (VERSION => " + before + ")"))
        .containsExactly("9998");
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "3, 2"})
  void shouldMatchModelForRandomDeletes(int version, int seed) {
    record Row(long id, String file, long position) {}
    String table = "random" + seed;
    Random random = new Random(seed);
    List<DataFile> files = new ArrayList<>(List.of(create(table)));
    if (version == 3) {
      deletes.upgrade(table);
    }
    List<Row> rows = new ArrayList<>();
    for (int step = 0; step < 12; step++) {
      if (rows.isEmpty() || random.nextInt(3) == 0) {
        int from = random.nextInt(3) * 5_000;
        DataFile file = rows.isEmpty() ? files.getFirst() : insert(table, from);
        int start = rows.isEmpty() ? 0 : from;
        files.add(file);
        IntStream.range(0, 10_000).forEach(i -> rows.add(new Row(start + i, file.location(), i)));
      } else if (random.nextBoolean()) {
        DataFile file = files.get(random.nextInt(files.size()));
        Set<Long> gone =
            random.longs(50, 0, 10_000).boxed().collect(Collectors.toCollection(TreeSet::new));
        if (version == 3) {
          deletes.byVector(table, file, List.copyOf(gone));
        } else {
          deletes.byPosition(table, file, List.copyOf(gone));
        }
        rows.removeIf(row -> row.file().equals(file.location()) && gone.contains(row.position()));
      } else {
        Set<Long> gone =
            random.longs(50, 0, 20_000).boxed().collect(Collectors.toCollection(TreeSet::new));
        deletes.byValue(
            table,
            List.of(1),
            gone.stream()
                .map(id -> "(" + id + "::BIGINT)")
                .collect(Collectors.joining(", ", "VALUES ", "")));
        rows.removeIf(row -> gone.contains(row.id()));
      }
      assertThat(engine.rows("SELECT count(*), sum(id) FROM " + table))
          .as("step " + step)
          .containsExactly(rows.size() + "," + rows.stream().mapToLong(Row::id).sum());
    }
  }

  @Test
  void shouldNotEvaluateExpressionsOnDeletedRows() {
    String rows =
        "SELECT if(range = 7, 9223372036854775807, range) AS id,"
            + " if(range = 7, 'secret', (range % 5)::VARCHAR) AS t FROM range(3000)";
    warehouse.table(
        "hidden",
        required(1, "id", Types.LongType.get()),
        optional(2, "t", Types.StringType.get()));
    deletes.byPosition("hidden", warehouse.insert("hidden", rows), List.of(7L));
    String reference =
        "WITH hidden AS (SELECT range AS id, (range % 5)::VARCHAR AS t FROM range(3000) WHERE range <> 7) ";

    for (String sql :
        List.of(
            "SELECT sum(t::INT), sum(id::INT) FROM hidden",
            "SELECT min(id), max(id), max(t), count(t) FROM hidden",
            "SELECT count(*) FROM hidden WHERE t::INT = 2",
            "SELECT count(*) FROM hidden WHERE id::INT > 2",
            "SELECT count(*) FROM hidden WHERE id > 1 AND id * id > 9",
            "SELECT count(*) FROM hidden WHERE t::INT IN (1, 3) OR id + id = 4",
            "SELECT count(*) FROM hidden WHERE t::JSON IS NOT NULL",
            "SELECT count(*) FROM hidden WHERE json_type(t) = 'UBIGINT'",
            "SELECT count(*) FROM hidden WHERE year(strptime('200' || t, '%Y')) = 2002",
            "SELECT count(*) FROM hidden WHERE sqrt(2 - length(t)) > 0",
            "SELECT count(*) FROM hidden JOIN range(3) ON t::BIGINT = range",
            "SELECT count(*) FROM hidden JOIN range(30) ON id::INT = range::INT",
            "SELECT count(*) FROM hidden a JOIN hidden b USING (id) WHERE a.t::INT < 2",
            "SELECT sum((SELECT max(id) FROM hidden WHERE t::INT = range)) FROM range(3)",
            "SELECT sum((SELECT count(*) FROM hidden WHERE id + range > 9)) FROM range(3)",
            "SELECT count(*) FROM range(9) WHERE EXISTS (FROM hidden WHERE id >= range AND t::INT > range)",
            "SELECT count(*) FROM range(9) WHERE range NOT IN (SELECT t::INT FROM hidden)",
            "SELECT count(*) FROM hidden WHERE t::INT IN (FROM range(2))",
            "SELECT count(*) FROM (SELECT t::INT AS n FROM hidden) WHERE n = 2",
            "SELECT id, t FROM hidden ORDER BY t::INT DESC, id LIMIT 2",
            "SELECT id, t FROM hidden ORDER BY id DESC LIMIT 2",
            "SELECT id, t FROM hidden LIMIT 3 OFFSET 6")) {
      assertThat(engine.rows(sql)).as(sql).isEqualTo(engine.rows(reference + sql));
    }
    assertThatThrownBy(() -> engine.rows("SELECT weir_is_live(1, id) FROM hidden"))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.FUNCTION_NOT_ALLOWED));
  }

  @Test
  void shouldReplaceADamagedBitmap() throws Exception {
    deletes.byPosition("damaged", create("damaged"), List.of(0L));
    String sql = "SELECT min(id) FROM damaged";
    try (SqlSession session =
            engine.sessions().open(TestingEngine.context(TestingEngine.request(sql)), sql);
        Statement statement = session.connection().createStatement();
        Stream<Path> files = Files.list(folder.resolve("engine/files/deleted"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".bitmap")).toList()) {
        Files.write(file, new byte[0]);
      }

      // A JDBC result set loses the message of an error that occurs while it streams.
      assertThatThrownBy(() -> statement.execute("CREATE TEMP TABLE unused AS " + session.sql()))
          .isInstanceOfSatisfying(
              SQLException.class,
              e -> assertThat(session.failure(e).code()).isEqualTo(ErrorCode.UNAVAILABLE));
    }
    assertThat(engine.rows(sql)).containsExactly("1");
  }

  @Test
  void shouldNotReadDeleteFilesOfOtherTables() {
    DataFile file = create("victim");
    create("thief");
    deletes.byPositionOf("victim", "thief", file, List.of(0L));

    assertThatThrownBy(() -> engine.rows("SELECT count(*) FROM thief"))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.PERMISSION_DENIED));
  }

  @Test
  void shouldApplyDeletesToFilesWithoutFieldIds() {
    warehouse.table("added", required(1, "id", Types.LongType.get()));
    warehouse.add("added", "VALUES (1::BIGINT), (2), (3)");
    deletes.byValue("added", List.of(1), "VALUES (1::BIGINT)");

    assertThat(engine.rows("SELECT id FROM added ORDER BY id")).containsExactly("2", "3");
  }

  @Test
  void shouldApplyDeletesWhenAColumnIsNamedLikeAVirtualColumn() {
    warehouse.table("clash", required(1, "file_row_number", Types.LongType.get()));
    DataFile file = warehouse.insert("clash", "VALUES (7::BIGINT), (0)");
    deletes.byPosition("clash", file, List.of(0L));

    assertThat(engine.rows("SELECT * FROM clash")).containsExactly("0");
  }
}
