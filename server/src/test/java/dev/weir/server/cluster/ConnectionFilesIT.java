package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.command.write.ExportLease;
import dev.weir.engine.session.QueryContext;
import dev.weir.server.testing.TestingBucketConnection;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.ObjectInfo;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads and exports the files of a Bucket connection on a compute node. */
@Timeout(180)
class ConnectionFilesIT {
  private static final CollectorRegistry NODE_METRICS = new CollectorRegistry();

  private static TestingRestWarehouse warehouse;
  private static TestingRestWarehouse.Gateway weir;
  private static TestingBucketConnection bucket;

  @BeforeAll
  static void start(@TempDir Path root) throws Exception {
    warehouse =
        new TestingRestWarehouse(
            root, StorageConfig.folder(root.resolve("store").toString()), Map.of());
    weir = warehouse.startCluster(NODE_METRICS);
    bucket = new TestingBucketConnection(root.resolve("secrets"));
    weir.run(bucket.createSql("lake", false));
    weir.run(bucket.createSql("archive", true));
    weir.run("CREATE TABLE people AS FROM (VALUES (1, 'Ada'), (2, ''), (3, NULL)) t(id, name)");
  }

  @AfterAll
  static void stop() throws Exception {
    warehouse.close();
    bucket.close();
  }

  @Test
  void shouldWaitForAnExportToTheSameFileThroughAnyConnection() throws Exception {
    weir.run(bucket.createSql("twin", false));
    FutureTask<?> second =
        new FutureTask<>(() -> weir.run("COPY people TO 'connection:twin/contended.csv'"), null);

    try (ExportLease _ = lease("contended.csv", InstantSource.system())) {
      Thread.ofPlatform().start(second);
      weir.run("COPY people TO 'connection:lake/uncontended.csv'");
      bucket.put("contended.csv", "first\n");
    }

    assertThatThrownBy(second::get).hasMessageContaining("already exists");
  }

  @Test
  void shouldNoticeThatAnExportHasOutlastedItsLease() throws Exception {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    QueryRequest request = TestingQueryRunner.request("");
    QueryContext rest = new QueryContext("export", request, now.get(), now.get());
    QueryContext flight = rest.withRequest(request.withReceivesWarnings(false));
    List<Warning> warnings = new ArrayList<>();
    try (ExportLease lease = lease("stalled.csv", now::get)) {
      assertThat(lease.hasLapsed()).isFalse();
      lease.reportLapse("stalled.csv", flight, warnings::add);
      now.set(Instant.EPOCH.plusSeconds(30));
      assertThat(lease.hasLapsed()).isTrue();
      lease.reportLapse("stalled.csv", rest, warnings::add);
      assertThatThrownBy(() -> lease.reportLapse("stalled.csv", flight, warnings::add))
          .hasMessageContaining("could not be renewed");
      assertThat(warnings)
          .map(Warning::message)
          .singleElement()
          .asString()
          .contains("check the file");
    }
  }

  private static ExportLease lease(String key, InstantSource clock) throws InterruptedException {
    return ExportLease.acquire(
        new MetaStreamCalls(warehouse.meta()), "default", bucket.locationOf(key), clock);
  }

  @Test
  void shouldLoadFilesDirectoriesAndGlobsAndLeaveThemInPlace() throws IOException {
    bucket.put("warehouse/year=2025/a.csv", "id\n1\n");
    bucket.put("warehouse/year=2026/b.csv", "id\n2\n");
    List<ObjectInfo> before = bucket.list();

    weir.run("COPY loaded FROM 'connection:archive/warehouse/' (IF_EXISTS fail)");
    weir.run("COPY loaded FROM 'connection:archive/w*/**/b.csv'");
    weir.run("COPY loaded FROM 'connection:archive/warehouse/year=2025/a.csv'");

    assertThat(weir.rows("FROM loaded ORDER BY ALL"))
        .isEqualTo("[[1,2025],[1,null],[2,2026],[2,2026]]");
    assertThat(bucket.list()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "csv", "tsv.gz", "json", "jsonl.zst"})
  void shouldExportValuesThatLoadUnchanged(String extension) {
    String values =
        """
        SELECT id, name, e'a,"b"\\n=ü' AS "a ""b", 9007199254740993::HUGEINT * 1001 AS total,
          12345678901234567890.123456789 AS exact, 0.1::DOUBLE + 0.2 AS ratio,
          INTERVAL '-1 day 1 microsecond' AS span, TIMESTAMPTZ '2026-01-02 03:04:05.678901+02' AS seen
        FROM people""";
    String file = "'connection:lake/values/all." + extension + "'";
    weir.run("CREATE OR REPLACE TABLE reloaded AS " + values + " LIMIT 0");
    double writes = NODE_METRICS.getSampleValue("weir_writes_total");

    assertThat(weir.rows("COPY (" + values + ") TO " + file)).isEqualTo("[[3]]");

    assertThat(NODE_METRICS.getSampleValue("weir_writes_total")).isEqualTo(writes + 1);
    weir.run("COPY reloaded FROM " + file);
    assertThat(weir.rows("FROM reloaded ORDER BY id"))
        .isEqualTo(weir.rows(values + " ORDER BY id"));
  }

  @Test
  void shouldRefuseAnExportWhoseDifferenceFromPostgresCannotBeReported() throws IOException {
    weir.run("CREATE TABLE reals AS SELECT 1::REAL AS id");
    QueryRequest export =
        TestingQueryRunner.request(
                "COPY (SELECT name FROM people JOIN reals USING (id)) TO 'connection:lake/joined.csv'")
            .withReceivesWarnings(false);

    assertThatThrownBy(() -> weir.run(export.withDialect(SqlDialect.POSTGRESQL)))
        .hasMessageContaining("cannot send the warning: USING");
    weir.run(export);
    assertThat(bucket.read("joined.csv")).isEqualTo("name\nAda\n");
  }

  @Test
  void shouldApplyOptionsOrderParametersAndTheDialect() throws IOException {
    weir.run(
        TestingQueryRunner.request(
                "COPY (FROM people WHERE id > ? ORDER BY id DESC) TO 'connection:lake/options' (FORMAT csv, HEADER false, DELIMITER ';', NULL '-')")
            .withParameters(List.of(1)));
    weir.run("COPY (FROM people LIMIT 0) TO 'connection:lake/empty.csv'");
    weir.run(
        "COPY (SELECT range AS n FROM range(300000) ORDER BY -n) TO 'connection:lake/sorted.csv' (HEADER false)");
    weir.run(
        TestingQueryRunner.request(
                "COPY (SELECT 1 / 2 AS Half) TO 'connection:lake/half.json' (ARRAY)")
            .withDialect(SqlDialect.POSTGRESQL));

    assertThat(bucket.read("options")).isEqualTo("3;-\n2;\n");
    assertThat(bucket.read("empty.csv")).isEqualTo("id,name\n");
    assertThat(
            bucket.read("sorted.csv").lines().mapToInt(line -> -Integer.parseInt(line)).toArray())
        .hasSize(300_000)
        .isSorted();
    assertThat(bucket.read("half.json")).isEqualToIgnoringWhitespace("[{\"half\":0}]");
  }

  @Test
  void shouldNotRoundNestedOrSpecialValues() throws IOException {
    String values =
        "SELECT {'HUGEINT': [9007199254740993::HUGEINT]} AS s, TIMETZ '01:02:03+04' AS t, 'NaN'::DOUBLE AS d";

    weir.run("COPY (" + values + ") TO 'connection:lake/special.parquet'");
    weir.run("COPY special FROM 'connection:lake/special.parquet' (IF_EXISTS fail)");
    weir.run("COPY special TO 'connection:lake/special.json'");

    assertThat(bucket.read("special.json"))
        .isEqualTo("{\"s\":{\"HUGEINT\":[9007199254740993]},\"t\":\"01:02:03+04\",\"d\":NaN}\n");
  }

  @Test
  void shouldRequirePrivilegesAndApplyPolicies() throws IOException {
    // Given a user with a policy on a table
    String export = "COPY people (name, id) TO 'connection:lake/ada.csv'";
    String load = "COPY inbox FROM 'connection:lake/ada.csv'";
    weir.run("CREATE USER ada");
    weir.run("CREATE TABLE inbox (id INT, name VARCHAR)");
    weir.run("CREATE ROLE movers");
    weir.run("GRANT ROLE movers TO USER ada");
    weir.run("GRANT INSERT ON inbox TO ROLE movers");
    restrict("few", "default.people");
    assertThatThrownBy(() -> runAsAda(export)).hasMessageContaining("WRITE FILES");

    // When
    weir.run("GRANT WRITE FILES ON CONNECTION lake TO ROLE movers");
    runAsAda(export);

    // Then
    assertThat(bucket.read("ada.csv")).isEqualTo("name,id\nmasked,1\n");
    assertThatThrownBy(() -> runAsAda("COPY inbox TO 'connection:lake/inbox.csv'"))
        .hasMessageContaining("inbox");
    assertThatThrownBy(() -> runAsAda(load)).hasMessageContaining("READ FILES");
    weir.run("GRANT READ FILES ON CONNECTION lake TO ROLE movers");
    runAsAda(load);
    assertThat(weir.rows("FROM inbox")).isEqualTo("[[1,\"masked\"]]");
    assertThatThrownBy(() -> runAsAda(load.replace("lake", "archive")))
        .hasMessageContaining("READ FILES");

    // When the user also has a policy in the connection
    restrict("limited", "lake");

    // Then
    assertThatThrownBy(() -> runAsAda(load)).hasMessageContainingAll("READ FILES", "because");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      people TO 'connection:lake/taken.csv'                         | ALREADY_EXISTS
      people TO 'connection:lake/taken.csv' (OVERWRITE)             | BAD_REQUEST
      people TO 'connection:archive/a.csv'                          | PERMISSION_DENIED
      people TO 'connection:missing/a.csv'                          | RESOURCE_NOT_FOUND
      people TO 'connection:lake/../a.csv'                          | BAD_REQUEST
      people TO 'connection:lake/..\\a.csv'                         | BAD_REQUEST
      people FROM 'connection:lake/..\\a.csv'                       | BAD_INPUT_FILE
      people TO 'connection:lake/a/' (FORMAT csv)                   | BAD_REQUEST
      people TO 'connection:lake/a.xlsx'                            | BAD_REQUEST
      people TO 'connection:lake/a.csv' (DELIMITER 'ab')            | BAD_REQUEST
      people TO 'connection:lake/a.parquet' (HEADER)                | BAD_REQUEST
      people TO 'connection:lake'                                   | BAD_REQUEST
      people TO 'bucket:a.csv'                                      | STATEMENT_NOT_SUPPORTED
      people (age) TO 'connection:lake/a.csv'                       | COLUMN_NOT_FOUND
      nobody TO 'connection:lake/a.csv'                             | TABLE_NOT_FOUND
      (SELECT 1 AS a, 2 AS A) TO 'connection:lake/a.csv'            | BAD_REQUEST
      (SELECT name::INT FROM people) TO 'connection:lake/a.csv'     | VALUE_ERROR
      (FROM read_csv('a.csv')) TO 'connection:lake/a.csv'           | FUNCTION_NOT_ALLOWED
      (DELETE FROM people) TO 'connection:lake/a.csv'               | STATEMENT_NOT_SUPPORTED
      people FROM 'connection:lake/../files/taken.csv'              | BAD_INPUT_FILE
      people FROM 'connection:lake/none/*.csv'                      | BAD_INPUT_FILE
      people FROM 'connection:../a.csv'                             | BAD_REQUEST
      """)
  void shouldRefuseAndChangeNoFile(String statement, ErrorCode code) throws IOException {
    bucket.put("taken.csv", "id\n9\n");
    List<ObjectInfo> before = bucket.list();

    assertThatThrownBy(() -> weir.run("COPY " + statement))
        .isInstanceOfSatisfying(
            WeirException.class,
            failure -> assertThat(failure.code()).as(failure.getMessage()).isEqualTo(code));

    assertThat(bucket.list()).isEqualTo(before);
  }

  private static void runAsAda(String sql) {
    weir.run(TestingQueryRunner.request(TestingCallers.user("default", "ada", "Ada"), sql));
  }

  private static void restrict(String role, String object) {
    Grant.Builder grant =
        Grant.newBuilder()
            .setObject(object)
            .addPrivileges(Privilege.SELECT)
            .setRowFilter("id = 1")
            .putColumnMasks("name", "'masked'");
    var unused =
        warehouse
            .meta()
            .putRole(
                Role.newBuilder()
                    .setTenant("default")
                    .setName(role)
                    .addMembers("ada")
                    .addGrants(grant)
                    .build());
  }
}
