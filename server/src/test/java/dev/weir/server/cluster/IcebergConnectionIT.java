package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryStats;
import dev.weir.engine.ComputeNode;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.mapping.MappingUtil;
import org.apache.iceberg.mapping.NameMappingParser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the tables of a second Weir, from a warehouse in a directory and from a cluster on S3. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IcebergConnectionIT {
  private Path root;
  private TestingLake lake;
  private TestingWarehouse local;
  private TestingCluster cluster;
  private ComputeNode node;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    root = folder;
    lake = new TestingLake(root.resolve("lake"));
    TestingLake.writeSecret(root.resolve("local"), TestingLake.CLIENT_SECRET);
    TestingLake.writeSecret(root.resolve("cluster"), TestingLake.CLIENT_SECRET);
    local = new TestingWarehouse(root.resolve("local"));
    cluster = new TestingCluster(root.resolve("cluster"));
    node = cluster.compute("one");
  }

  @AfterEach
  void restoreCatalog() {
    lake.rewrite = UnaryOperator.identity();
  }

  @AfterAll
  void stop() throws Exception {
    node.close();
    cluster.close();
    local.close();
    lake.close();
  }

  /** Creates the table {@code name.t}, which both warehouses read as {@code name.name.t}. */
  private void create(String name, String clauses) {
    lake.run("CREATE NAMESPACE " + name);
    lake.run("CREATE TABLE " + name + ".t (id BIGINT, part INTEGER, note VARCHAR) " + clauses);
    lake.run("INSERT INTO " + name + ".t SELECT range, range % 4, 'n' || range FROM range(100)");
    connect(local, name, lake.settings(false));
    connect(cluster, name, lake.settings(false));
  }

  private static void connect(TestingQueryRunner weir, String name, ObjectNode settings) {
    settings.putArray("schemas").add(name);
    weir.run("CREATE OR REPLACE CONNECTION " + name + " AS '" + settings + "'");
  }

  private void assertSame(String name, String sql) {
    String expected = lake.rows(sql.replace("@t", name + ".t"));
    for (TestingQueryRunner weir : List.of(local, cluster)) {
      assertThat(weir.rows(sql.replace("@t", name + "." + name + ".t")))
          .as(sql)
          .isEqualTo(expected);
    }
  }

  private static QueryStats stats(TestingQueryRunner weir, String sql) {
    return weir.run(sql).status().stats();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void shouldFollowDeletesAndColumnsAndTravelInTime(int format) {
    String name = "v" + format;
    create(name, "PARTITION BY (part)");
    lake.table(name + ".t").updateProperties().set("format-version", "" + format).commit();
    Snapshot first = lake.table(name + ".t").currentSnapshot();
    lake.table(name + ".t").manageSnapshots().createTag("first", first.snapshotId()).commit();
    assertSame(name, "FROM @t ORDER BY id");
    for (String change :
        List.of(
            "DELETE FROM @t WHERE id IN (3, 50)",
            "ALTER TABLE @t RENAME COLUMN note TO remark",
            "ALTER TABLE @t ADD COLUMN extra STRUCT(a DATE, b INTEGER[])",
            "UPDATE @t SET extra = {a: DATE '2026-01-01', b: [1]} WHERE id = 7")) {
      lake.run(change.replace("@t", name + ".t"));
      assertSame(name, "FROM @t ORDER BY id");
    }
    assertThat(lake.table(name + ".t").currentSnapshot().summary().get("total-delete-files"))
        .isNotEqualTo("0");
    assertSame(
        name,
        "SELECT id FROM @t AT (VERSION => "
            + first.snapshotId()
            + ") EXCEPT SELECT id FROM @t ORDER BY 1");
    assertSame(
        name,
        "FROM @t AT (TIMESTAMP => '"
            + Instant.ofEpochMilli(first.timestampMillis())
            + "') ORDER BY id");
    assertSame(name, "SELECT count(*) FROM @t AT (VERSION => 'first')");
    assertSame(name, "SHOW SNAPSHOTS FROM @t");
    assertSame(name, "SHOW TAGS FROM @t");
    assertSame(name, "DESCRIBE @t");
  }

  @Test
  void shouldPruneAndCache() throws Exception {
    create("warm", "PARTITION BY (part)");
    for (TestingQueryRunner weir : List.of(local, cluster)) {
      connect(weir, "warm", lake.settings(false).put("refreshSeconds", 3600));
      String sql = "SELECT max(id) FROM warm.warm.t WHERE part = 1";
      QueryStats cold = stats(weir, sql);
      int requests = lake.catalogRequests.get();

      assertThat(List.of(cold.filesRead(), cold.filesTotal())).containsExactly(1, 4);
      assertThat(cold.bytesFetched()).isPositive();
      assertThat(stats(weir, sql).cacheHit()).isTrue();
      assertThat(stats(weir, sql.replace("max", "min")).bytesFetched()).isZero();
      assertThat(weir.rows("EXPLAIN ANALYZE " + sql))
          .contains("warm.warm.t")
          .doesNotContain("foreign://");
      assertThat(lake.catalogRequests).hasValue(requests);
    }
  }

  @Test
  void shouldApplyPoliciesAcrossForeignRenames() {
    create("staff", "");
    Caller user = local.createUser("reader");
    Function<String, String> read =
        clause ->
            TestingQueryRunner.json(
                local.run(TestingQueryRunner.request(user, "FROM staff.staff.t " + clause)));
    assertThatThrownBy(() -> read.apply("")).hasMessageContaining("does not exist");
    local.run("CREATE TABLE staff_readers AS SELECT 1 AS id, 'reader' AS name");
    local.putRole(
        "readers",
        user,
        TestingWarehouse.select("t")
            .setObject("staff.staff.t")
            .setRowFilter("id IN (SELECT id FROM default.staff_readers WHERE name = current_user)")
            .putColumnMasks("note", "'*'"));
    assertThat(read.apply("")).isEqualTo("[[1,1,\"*\"]]");

    lake.run("ALTER TABLE staff.t RENAME COLUMN note TO moved");
    lake.run("ALTER TABLE staff.t ADD COLUMN note VARCHAR");
    assertThat(read.apply("")).isEqualTo("[[1,1,\"*\",\"*\"]]");
    assertThat(
            read.apply(
                "AT (VERSION => " + lake.table("staff.t").currentSnapshot().snapshotId() + ")"))
        .isEqualTo("[[1,1,\"*\"]]");

    lake.run("ALTER TABLE staff.t RENAME COLUMN id TO former");
    lake.run("ALTER TABLE staff.t RENAME COLUMN part TO id");
    assertThatThrownBy(() -> read.apply("")).hasMessageContaining("closed to your role");
  }

  @Test
  void shouldCloseATableWhoseMaskedColumnWasRenamedBeforeTheConnection() {
    lake.run("CREATE NAMESPACE early");
    lake.run("CREATE TABLE early.t AS SELECT 'secret' AS note");
    lake.run("ALTER TABLE early.t RENAME COLUMN note TO moved");
    lake.run("ALTER TABLE early.t ADD COLUMN note VARCHAR");
    connect(local, "early", lake.settings(false));
    Caller user = local.createUser("late");
    var grant =
        TestingWarehouse.select("t").setObject("early.early.t").putColumnMasks("note", "'*'");
    var query = TestingQueryRunner.request(user, "FROM early.early.t");

    local.putRole("latecomers", user, grant);
    assertThatThrownBy(() -> local.run(query)).hasMessageContaining("note is now named moved");

    local.putRole("latecomers", user, grant.putColumnMasks("moved", "'*'"));
    assertThat(TestingQueryRunner.json(local.run(query))).isEqualTo("[[\"*\",\"*\"]]");
  }

  @Test
  @Timeout(90)
  void shouldSeeACommitWhileTheMetadataIsInConstantUse() throws Exception {
    create("busy", "");
    connect(local, "busy", lake.settings(false).put("refreshSeconds", 1));
    String sql = "SELECT count(*) FROM busy.busy.t";
    assertThat(local.rows(sql)).isEqualTo("[[100]]");

    lake.run("INSERT INTO busy.t (id) VALUES (100)");

    TestingCluster.await(() -> local.rows(sql).equals("[[101]]"));
  }

  @Test
  void shouldFeedWritesAndDynamicTables() {
    create("feed", "");
    int step = 0;
    for (TestingQueryRunner weir : List.of(local, cluster)) {
      lake.run("ALTER TABLE feed.t ADD COLUMN c" + ++step + " INTEGER");
      weir.run("CREATE TABLE copied AS FROM feed.feed.t");
      weir.run(
          "CREATE DYNAMIC TABLE total TARGET_LAG = '1 hour' AS SELECT sum(id) AS n FROM feed.feed.t");
      assertThat(weir.rows("ALTER DYNAMIC TABLE total REFRESH")).contains("NONE");
      lake.run("INSERT INTO feed.t (id) VALUES (100" + step + ")");

      weir.run(
          "MERGE INTO copied c USING feed.feed.t f ON c.id = f.id WHEN NOT MATCHED THEN INSERT (id) VALUES (f.id)");

      assertThat(weir.rows("FROM copied ORDER BY id"))
          .isEqualTo(lake.rows("FROM feed.t ORDER BY id"));
      assertThat(weir.rows("ALTER DYNAMIC TABLE total REFRESH")).contains("FULL");
      assertThat(weir.rows("SELECT n::BIGINT FROM total"))
          .isEqualTo(lake.rows("SELECT sum(id)::BIGINT FROM feed.t"));
    }
  }

  @Test
  @Timeout(90)
  void shouldPollTheForeignSourceOfADynamicTable() throws Exception {
    create("poll", "");
    local.run(
        "CREATE DYNAMIC TABLE polled TARGET_LAG = '1 second' AS SELECT count(*) AS n FROM poll.poll.t");
    Path disk = root.resolve("local/scheduler");
    try (TestingDynamicGateway gateway = new TestingDynamicGateway(local.rest(), disk, false);
        AutoCloseable _ = gateway.startScheduler()) {
      // Lets the initial checks pass, so that only a poll can find the commit.
      int requests = lake.catalogRequests.get();
      TestingCluster.await(() -> lake.catalogRequests.get() > requests + 8);

      lake.run("INSERT INTO poll.t (id) VALUES (100)");

      TestingCluster.await(() -> local.rows("FROM polled").equals("[[101]]"));

      // The upstream table is not checked again, so nothing in meta signals the recovery.
      local.run("CREATE DYNAMIC TABLE slow TARGET_LAG = '1 day' AS SELECT id FROM poll.poll.t");
      local.run("DROP TABLE polled");
      local.run("CREATE DYNAMIC TABLE dependent TARGET_LAG = '1 second' AS FROM slow");
      lake.run("ALTER TABLE poll.t RENAME TO away");
      TestingCluster.await(() -> gateway.show("dependent").contains("UPSTREAM_FAILED"));
      int failed = lake.catalogRequests.get();
      TestingCluster.await(() -> lake.catalogRequests.get() > failed + 2);

      lake.run("ALTER TABLE poll.away RENAME TO t");

      TestingCluster.await(() -> gateway.show("dependent").contains("ACTIVE"));
    }
  }

  @Test
  void shouldReadOneSnapshotThroughoutATransaction() {
    lake.run("CREATE NAMESPACE fixed");
    lake.run("CREATE TABLE fixed.t (id INTEGER)");
    connect(cluster, "fixed", lake.settings(false));
    String count = "SELECT count(*) AS n FROM fixed.fixed.t";
    TestingSqlSession empty = begin().run(count);
    lake.run("INSERT INTO fixed.t VALUES (1)");
    long first = lake.table("fixed.t").currentSnapshot().snapshotId();
    TestingSqlSession writer = begin().run("CREATE TABLE counts AS " + count);

    lake.run("INSERT INTO fixed.t VALUES (2)");

    assertThat(cluster.rows(count)).isEqualTo("[[2]]");
    assertThat(empty.rows(count)).isEqualTo("[[0]]");
    assertThat(empty.run("COMMIT").rows(count)).isEqualTo("[[2]]");
    assertThat(writer.run("INSERT INTO counts " + count).rows(count)).isEqualTo("[[1]]");
    lake.table("fixed.t").expireSnapshots().expireSnapshotId(first).commit();
    assertThat(writer.fails(count, ErrorCode.COMMIT_CONFLICT)).contains("no longer available");
    assertThat(writer.run("COMMIT").rows("FROM counts")).isEqualTo("[[1],[1]]");
  }

  @Test
  void shouldReadOneListingThroughoutATransaction() throws Exception {
    ObjectStore store = lake.warehouse.store();
    write(store.locationOf("listed/t/a.parquet"), "SELECT 1 AS id", "");
    ObjectNode settings = lake.settings(false).put("type", "Bucket").without("catalog");
    settings.putObject("bucket").put("location", store.locationOf("listed"));
    cluster.run("CREATE CONNECTION listed AS '" + settings + "'");
    String sql = "SELECT max(id) FROM listed.main.t";
    TestingSqlSession session = begin().run(sql);

    write(store.locationOf("listed/t/b.parquet"), "SELECT 2 AS id", "");

    assertThat(session.rows(sql)).isEqualTo("[[1]]");
    assertThat(session.run("COMMIT").rows(sql)).isEqualTo("[[2]]");
  }

  private TestingSqlSession begin() {
    return new TestingSqlSession(TestingQueryRunner.ADMIN, List.of(cluster.sql())).run("BEGIN");
  }

  @Test
  void shouldNeverChangeTheLake() throws Exception {
    create("kept", "");
    List<ObjectInfo> before = lake.warehouse.store().list("", "", 1000);
    for (String sql :
        List.of(
            "INSERT INTO @t (id) VALUES (1)",
            "DELETE FROM @t",
            "UPDATE @t SET id = 1",
            "TRUNCATE @t",
            "OPTIMIZE TABLE @t",
            "VACUUM TABLE @t",
            "DROP TABLE @t",
            "ALTER TABLE @t ADD COLUMN x INTEGER",
            "CREATE OR REPLACE TABLE @t AS SELECT 1 AS x")) {
      assertThatThrownBy(() -> local.run(sql.replace("@t", "kept.kept.t")))
          .as(sql)
          .hasMessageContaining("kept.kept.t");
    }
    local.run("DROP CONNECTION kept");
    local.vacuum();

    assertThat(lake.warehouse.store().list("", "", 1000)).isEqualTo(before);
    assertThatThrownBy(() -> local.run("FROM kept.kept.t")).hasMessageContaining("does not exist");
  }

  @Test
  void shouldRenewCredentialsThatExpireDuringAScan() {
    create("vend", "PARTITION BY (part)");
    connect(local, "vend", lake.settings(true));
    connect(cluster, "vend", lake.settings(true));
    assertSame("vend", "FROM @t WHERE part = 0 ORDER BY id");
    lake.accessToken.incrementAndGet();

    assertSame("vend", "FROM @t ORDER BY id");

    assertThat(lake.expiredReads).hasValueGreaterThan(1);
  }

  @Test
  void shouldRefuseFilesOutsideTheAllowedLocations() {
    create("stray", "");
    Table table = lake.table("stray.t");
    for (String location :
        List.of(
            "s3://lake/house2/f",
            "s3://lake/house/../f",
            cluster.store().locationOf("f"),
            local.rest().store().locationOf("f"))) {
      DataFile file =
          DataFiles.builder(table.spec())
              .withPath(location + ".parquet")
              .withRecordCount(1)
              .withFileSizeInBytes(100)
              .build();
      table.newAppend().appendFile(file).commit();
      for (TestingQueryRunner weir : List.of(local, cluster)) {
        assertThatThrownBy(() -> weir.run("FROM stray.stray.t"))
            .hasMessageContaining("outside the allowed locations");
      }
      table.newDelete().deleteFile(file).commit();
    }
    assertSame("stray", "SELECT count(*) FROM @t");

    ObjectNode settings = lake.settings(false);
    settings.withObject("catalog").putArray("allowedLocations").add("s3://warehouse");
    assertThatThrownBy(() -> connect(cluster, "stray", settings))
        .hasMessageContaining("Weir's own store");
    connect(local, "stray", settings);
    assertThatThrownBy(() -> local.run("SELECT count(*) FROM stray.stray.t"))
        .hasMessageContaining("outside the allowed locations");
  }

  @Test
  void shouldNotConfuseTablesWithTheSameUuidAndSnapshotId() {
    create("twin", "");
    lake.run("DELETE FROM twin.t WHERE id = 1");
    local.administer(
        "CREATE TABLE original AS SELECT range AS id FROM range(100)",
        "DELETE FROM original WHERE id = 2");
    Table own = local.rest().table("original");
    Table twin = lake.table("twin.t");
    lake.rewrite =
        json ->
            json.replace(twin.uuid().toString(), own.uuid().toString())
                .replace(
                    ":" + twin.currentSnapshot().snapshotId(),
                    ":" + own.currentSnapshot().snapshotId());

    assertThat(
            local.rows(
                "SELECT o.id, t.id FROM original o FULL JOIN twin.twin.t t ON o.id = t.id WHERE o.id + t.id IS NULL ORDER BY 1"))
        .isEqualTo("[[1,null],[null,2]]");
  }

  @Test
  void shouldReadImportedFilesAndEqualityDeletes() throws Exception {
    create("added", "");
    Table table = lake.table("added.t");
    table
        .updateProperties()
        .set(
            TableProperties.DEFAULT_NAME_MAPPING,
            NameMappingParser.toJson(MappingUtil.create(table.schema())))
        .commit();
    String path = table.location() + "/data/plain.parquet";
    DataFiles.Builder file = DataFiles.builder(table.spec()).withRecordCount(1);
    assertThatThrownBy(
            () ->
                table
                    .newAppend()
                    .appendFile(
                        file.withPath("s3://lake/other/f.parquet").withFileSizeInBytes(9).build())
                    .commit())
        .hasMessageContaining("create a Connection");

    for (String note : List.of("one", "two")) {
      // The second file replaces the first under its name.
      table.newDelete().deleteFile(path).commit();
      long size = write(path, "SELECT '" + note + "' AS note, 500::BIGINT AS id", "");
      table.newAppend().appendFile(file.withPath(path).withFileSizeInBytes(size).build()).commit();
      assertThat(cluster.rows("SELECT note FROM added.added.t WHERE id = 500"))
          .isEqualTo("[[\"" + note + "\"]]");
    }
    String mapping = table.properties().get(TableProperties.DEFAULT_NAME_MAPPING);
    table
        .updateProperties()
        .set(TableProperties.DEFAULT_NAME_MAPPING, mapping.replace("note", "other"))
        .commit();
    assertThat(cluster.rows("SELECT note FROM added.added.t WHERE id = 500")).isEqualTo("[[null]]");

    String deletes = table.location() + "/data/deletes.parquet";
    long size = write(deletes, "SELECT unnest([5, 500])::BIGINT AS id", ", FIELD_IDS {id: 1}");
    table
        .newRowDelta()
        .addDeletes(
            FileMetadata.deleteFileBuilder(table.spec())
                .ofEqualityDeletes(1)
                .withPath(deletes)
                .withRecordCount(2)
                .withFileSizeInBytes(size)
                .build())
        .commit();
    assertThat(local.rows("SELECT count(*), max(id) FROM added.added.t")).isEqualTo("[[99,99]]");
  }

  private long write(String location, String query, String options) throws Exception {
    Path file = root.resolve("written.parquet");
    try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = duck.createStatement()) {
      statement.execute("COPY (" + query + ") TO '" + file + "' (FORMAT parquet" + options + ")");
    }
    ObjectStore store = lake.warehouse.store();
    return store.moveFile(store.keyOf(location), file, PutCondition.NONE).size();
  }

  @Test
  void shouldDiscoverNestedNamespacesAndReportFaults() throws Exception {
    lake.run("CREATE NAMESPACE zone");
    lake.run("CREATE NAMESPACE zone.west");
    for (String table : List.of("a", "b", "\"c d+é\"")) {
      lake.run("CREATE TABLE zone.west." + table + " (id INTEGER)");
    }
    local.run("CREATE CONNECTION whole AS '" + lake.settings(false) + "'");
    assertThat(local.rows("FROM whole.zone$west.\"c d+é\"")).isEqualTo("[]");

    lake.run("DROP TABLE zone.west.b");
    assertThatThrownBy(() -> local.run("FROM whole.zone$west.b"))
        .hasMessageContaining("no longer exists");
    lake.rewrite = json -> json.replace("\"format-version\":2", "\"format-version\":99");
    assertThatThrownBy(() -> local.run("FROM whole.zone$west.a"))
        .hasMessageContaining("unsupported metadata");
    lake.rewrite = json -> "<html>";
    assertThatThrownBy(() -> local.run("FROM whole.zone$west.a"))
        .hasMessageContaining("not that of an Iceberg REST catalog");
    TestingLake.writeSecret(root.resolve("local"), "outdated-value");
    try {
      assertThatThrownBy(() -> local.run("FROM whole.zone$west.a"))
          .hasMessageEndingWith("401: unknown secret ***");
    } finally {
      TestingLake.writeSecret(root.resolve("local"), TestingLake.CLIENT_SECRET);
    }
  }

  @Test
  void shouldPointToConnectionsWhenRefusingFileAccess() {
    for (String sql :
        List.of(
            "FROM read_parquet('f')",
            "FROM iceberg_scan('f')",
            "CREATE EXTERNAL TABLE t (id INTEGER)")) {
      assertThatThrownBy(() -> local.run(sql))
          .isInstanceOfSatisfying(
              WeirException.class,
              failure -> assertThat(failure.hint()).as(sql).contains("CREATE CONNECTION"));
    }
  }
}
