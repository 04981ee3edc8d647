package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.expressions.Literal;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.transforms.Transform;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.ByteBuffers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests writes to partitioned tables. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PartitionedTablesIT {
  private TestingStatements db;

  @BeforeAll
  void open(@TempDir Path folder) throws Exception {
    db = new TestingStatements(folder);
  }

  @AfterAll
  void close() throws IOException {
    db.close();
  }

  private List<FileScanTask> files(String table) throws IOException {
    List<FileScanTask> files = new ArrayList<>();
    try (CloseableIterable<FileScanTask> planned = db.table(table).newScan().planFiles()) {
      planned.forEach(files::add);
    }
    return files;
  }

  /** Returns the distinct partitions of the table's files. */
  private List<String> partitions(String table) throws IOException {
    TreeSet<String> partitions = new TreeSet<>();
    for (FileScanTask file : files(table)) {
      partitions.add(file.spec().partitionToPath(file.file().partition()));
    }
    return List.copyOf(partitions);
  }

  @Test
  void shouldDeclareNoSortOrderForFilesThatLostIt() throws Exception {
    db.run("CREATE TABLE many_files (id BIGINT PRIMARY KEY, digest VARCHAR)");
    db.table("many_files")
        .updateProperties()
        .set("write.target-file-size-bytes", "1000")
        .set("weir.row-group-rows", "2048")
        .commit();

    db.run("INSERT INTO many_files SELECT range, md5(range::VARCHAR) FROM range(10000)");
    assertThat(files("many_files")).extracting(task -> task.file().sortOrderId()).containsOnly(0);

    db.run("INSERT INTO many_files VALUES (-1, '')");
    assertThat(files("many_files"))
        .extracting(task -> task.file().sortOrderId())
        .containsOnlyOnce(1);
  }

  @Test
  void shouldCheckKeysUnderTheSortOrderOfAnotherEngine() throws Exception {
    db.run("CREATE TABLE resorted (id BIGINT PRIMARY KEY, n INTEGER)");
    db.table("resorted").replaceSortOrder().asc("n").asc(Expressions.bucket("id", 4)).commit();

    WeirExceptionAssert.by(() -> db.run("INSERT INTO resorted VALUES (1, 1), (2, 2), (1, 3)"))
        .has(ErrorCode.PRIMARY_KEY_DUPLICATE);

    db.run("INSERT INTO resorted VALUES (1, 1), (2, 1)");
    assertThat(files("resorted")).extracting(task -> task.file().sortOrderId()).containsExactly(0);
  }

  static Stream<String> partitionings() {
    return Stream.of(
        "s",
        "bool",
        "d",
        "truncate(2, s)",
        "bucket(4, s)",
        "n",
        "truncate(10, n)",
        "bucket(3, n)",
        "truncate(50, m)",
        "year(d)",
        "month(d)",
        "day(d)",
        "bucket(3, d)",
        "year(t)",
        "month(t)",
        "day(t)",
        "hour(t)",
        "bucket(3, t)",
        "day(z)",
        "hour(z)",
        "truncate(1, x)",
        "bucket(2, n), day(t), bool");
  }

  @ParameterizedTest
  @MethodSource("partitionings")
  void shouldPutEachRowInItsPartition(String partitioning) throws Exception {
    createEvery(partitioning);

    assertThat(partitions("every")).hasSizeGreaterThan(1);
    assertEachRowIsInItsPartition();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"s", "truncate(50, m)", "truncate(1, x)", "day(z)", "bucket(2, n), day(t), bool"})
  void shouldPartitionChangedAndCompactedRows(String partitioning) throws Exception {
    createEvery(partitioning);

    db.run("UPDATE every SET n = -n, t = t + INTERVAL 3 DAY WHERE id % 2 = 0");
    db.run("DELETE FROM every WHERE id > 36");

    assertThat(partitions("every")).hasSizeGreaterThan(1);
    assertEachRowIsInItsPartition();
    String response = "SELECT count(*), sum(id), sum(n), min(s), max(t) FROM every";
    List<String> before = db.rows(response);
    int partitions = partitions("every").size();
    db.run("OPTIMIZE every");
    assertThat(files("every")).hasSize(partitions);
    assertEachRowIsInItsPartition();
    assertThat(db.rows(response)).isEqualTo(before);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("partitionings")
  void shouldPartitionChangedAndCompactedRowsByEveryTransform(String partitioning)
      throws Exception {
    shouldPartitionChangedAndCompactedRows(partitioning);
  }

  private void createEvery(String partitioning) throws Exception {
    db.run(
        "CREATE OR REPLACE TABLE every (id INTEGER PRIMARY KEY, n BIGINT, s VARCHAR, m DECIMAL(9,"
            + " 2), d DATE, t TIMESTAMP, z TIMESTAMPTZ, x BLOB, bool BOOLEAN) PARTITION BY ("
            + partitioning
            + ")");
    String rows =
        "SELECT i, if(i % 11 = 0, NULL, i * 7 - 300), if(i % 13 = 0, NULL, ['åäö', 'åb', 'ü/ %',"
            + " '', 'long text'][i % 5 + 1]), ((i - 50) / 7)::DECIMAL(9, 2), DATE '1969-11-20' + (i"
            + " * 5)::INTEGER, TIMESTAMP '1969-12-30 22:59:59.999999' + to_minutes(i * 117),"
            + " TIMESTAMPTZ '1969-12-30 23:30:00+01' + to_minutes(i * 77), ('\\x0' || i % 4 ||"
            + " '\\xFF')::BLOB, i % 3 = 0 FROM range(40) AS r(i)";
    db.run("INSERT INTO every " + rows);
    assertThat(db.rows("SELECT count(*) FROM (FROM every EXCEPT (" + rows + "))"))
        .containsExactly("0");
  }

  /** Verifies the partitions with Iceberg's own value parser and transforms. */
  private void assertEachRowIsInItsPartition() throws Exception {
    Table table = db.table("every");
    try (var duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = duck.createStatement()) {
      statement.execute("SET TimeZone = 'UTC'");
      for (FileScanTask task : files("every")) {
        DataFile file = task.file();
        assertThat(file.specId()).isEqualTo(table.spec().specId());
        List<PartitionField> fields = task.spec().fields();
        for (int i = 0; i < fields.size(); i++) {
          Types.NestedField column = table.schema().findField(fields.get(i).sourceId());
          try (ResultSet rows =
              statement.executeQuery(
                  "SELECT "
                      + (column.name().equals("x") ? "hex(x)" : column.name() + "::VARCHAR")
                      + " FROM read_parquet('"
                      + db.engine()
                          .warehouse()
                          .store()
                          .localPath(db.engine().warehouse().store().keyOf(file.location()))
                          .orElseThrow()
                      + "', hive_partitioning = false)")) {
            while (rows.next()) {
              assertThat(partition(fields.get(i), column.type(), rows.getString(1)))
                  .as(column.name() + " " + rows.getString(1))
                  .isEqualTo(text(file.partition().get(i, Object.class)));
            }
          }
        }
      }
    }
  }

  @SuppressWarnings("unchecked")
  private static String partition(PartitionField field, Type type, String text) {
    if (text == null) {
      return "null";
    }
    Object value =
        switch (type.typeId()) {
          case BOOLEAN -> Boolean.valueOf(text);
          case LONG -> Long.valueOf(text);
          case BINARY -> ByteBuffer.wrap(HexFormat.of().parseHex(text));
          case TIMESTAMP ->
              Literal.of(text.replace(' ', 'T').replaceAll("\\+00$", "+00:00")).to(type).value();
          default -> Literal.of(text).to(type).value();
        };
    return text(((Transform<Object, Object>) field.transform()).bind(type).apply(value));
  }

  private static String text(Object value) {
    return value instanceof ByteBuffer bytes
        ? HexFormat.of().formatHex(ByteBuffers.toByteArray(bytes))
        : String.valueOf(value);
  }

  @Test
  void shouldDescribeThePartitioning() throws Exception {
    db.run(
        "CREATE TABLE described (id BIGINT, at TIMESTAMP, \"od d\" VARCHAR, PRIMARY KEY (id))"
            + " PARTITIONED BY (days(at), bucket(id, 16), \"od d\")");

    String text = String.valueOf(db.run("SHOW CREATE TABLE described").rows().getFirst().get(1));
    assertThat(text).contains(" PARTITION BY (day(at), bucket(16, id), \"od d\")");
    db.run("DROP TABLE described");
    db.run(text);
    assertThat(db.run("SHOW CREATE TABLE described").rows().getFirst().get(1)).isEqualTo(text);
  }

  @Test
  void shouldRejectInvalidPartitioning() {
    WeirExceptionAssert.by(
            () -> db.run("CREATE TABLE no (id BIGINT PRIMARY KEY) PARTITION BY (day(id))"))
        .has(ErrorCode.TYPE_MISMATCH)
        .hasText("day of id");
    WeirExceptionAssert.by(
            () -> db.run("CREATE TABLE no (id BIGINT PRIMARY KEY) PARTITION BY (week(id))"))
        .has(ErrorCode.SYNTAX_ERROR)
        .hasText("week");
    WeirExceptionAssert.by(
            () -> db.run("CREATE TABLE no (id BIGINT PRIMARY KEY) PARTITION BY (nope)"))
        .has(ErrorCode.COLUMN_NOT_FOUND);
    WeirExceptionAssert.by(
            () -> db.run("CREATE TABLE no (id BIGINT PRIMARY KEY) PARTITION BY (bucket(0, id))"))
        .has(ErrorCode.SYNTAX_ERROR);
  }

  @Test
  void shouldRejectTooManyPartitions() throws Exception {
    db.run("CREATE TABLE fine (id BIGINT PRIMARY KEY) PARTITION BY (id)");
    WeirExceptionAssert.by(() -> db.run("INSERT INTO fine SELECT range FROM range(2001)"))
        .has(ErrorCode.BAD_REQUEST)
        .hasText("2000 partitions");
    assertThat(db.rows("SELECT count(*) FROM fine")).containsExactly("0");
  }

  @Test
  void shouldFollowPartitionEvolution() throws Exception {
    db.run("CREATE TABLE moved (id BIGINT PRIMARY KEY, region VARCHAR)");
    db.run("INSERT INTO moved VALUES (1, 'north'), (2, 'south'), (3, 'north')");
    db.table("moved").updateSpec().addField("region").commit();
    db.run("INSERT INTO moved VALUES (4, 'west'), (5, 'north')");
    assertThat(partitions("moved")).containsExactly("", "region=north", "region=west");
    assertThat(db.run("SHOW PARTITIONS FROM moved").rows().stream().map(row -> row.get(6)))
        .containsExactlyInAnyOrder(null, "region=north", "region=west");

    db.run("DELETE FROM moved WHERE id = 1");
    assertThat(partitions("moved")).containsExactly("region=north", "region=south", "region=west");
    db.table("moved")
        .updateSpec()
        .removeField("region")
        .addField(Expressions.bucket("id", 1))
        .commit();
    db.run("OPTIMIZE moved");

    assertThat(partitions("moved")).containsExactly("id_bucket_1=0");
    assertThat(files("moved")).hasSize(1);
    assertThat(db.rows("SELECT id, region FROM moved ORDER BY id"))
        .containsExactly("2,south", "3,north", "4,west", "5,north");
    WeirExceptionAssert.by(() -> db.run("INSERT INTO moved VALUES (5, 'east')"))
        .has(ErrorCode.PRIMARY_KEY_DUPLICATE);
  }
}
