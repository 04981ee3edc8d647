package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.rows.RowBatch;
import dev.weir.contracts.testing.TestingLogicalPostgres;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.sql.SqlText;
import dev.weir.storage.iceberg.ReplicaRule;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.iceberg.Table;
import org.apache.iceberg.UpdateSchema;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that only its Stream changes a replica, and that only its warehouse uses its slot. */
@Timeout(600)
class ReplicaIT {
  @TempDir static Path folder;
  private static TestingLogicalPostgres postgres;
  private static TestingLocal node;
  private static TestingStreams streams;

  @BeforeAll
  static void start() throws Exception {
    postgres = new TestingLogicalPostgres(folder.resolve("postgres"), Map.of());
    TestingLogicalPostgres.writeSecret(folder.resolve("data/secrets/login"));
    open(folder.resolve("data"));
    node.run("CREATE CONNECTION shop AS " + SqlText.string(postgres.connectionJson("login")));
  }

  private static void open(Path data) throws IOException {
    node = new TestingLocal(data);
    streams = new TestingStreams(node);
  }

  @AfterAll
  static void stop() throws IOException {
    node.close();
    postgres.close();
  }

  private static String settings(String fields, String... tables) {
    return "{\"postgres\": {\"connection\": \"shop\", \"namespace\": \"default\", \"tables\": [\"%s\"]}%s}"
        .formatted(String.join("\", \"", tables), fields);
  }

  /** Replicates new tables with a Stream that is named after the first, and returns its slot. */
  private static String replicate(String... tables) throws Exception {
    for (String table : tables) {
      postgres.run(
          "CREATE TABLE %s (id int PRIMARY KEY, day date); INSERT INTO %<s VALUES (1)"
              .formatted(table));
      node.run(
          "CREATE TABLE %s (id INT PRIMARY KEY, day DATE) WITH (commit_interval = '1s')"
              .formatted(table));
    }
    streams.create(tables[0], settings("", tables));
    return "weir_" + streams.await(tables[0], "phase", "Running").path("id").asText();
  }

  private static Table load(String table) {
    return node.node()
        .metaNode()
        .catalog("default")
        .loadTable(TableIdentifier.of("default", table));
  }

  @Test
  void shouldRefuseOtherWritersUntilTheStreamIsDropped() throws Exception {
    // Given
    replicate("guarded");
    long first = load("guarded").currentSnapshot().snapshotId();
    postgres.run("ALTER TABLE guarded ADD note text; INSERT INTO guarded VALUES (2)");
    streams.awaitRows("guarded", "SELECT sum(id)::INT FROM guarded", "[[3]]");
    String file = node.upload(Files.writeString(folder.resolve("rows.csv"), "id\n9\n"));

    // Then
    for (String write :
        List.of(
            "INSERT INTO guarded (id) VALUES (9)",
            "INSERT OR REPLACE INTO guarded (id, note) VALUES (1, 'x')",
            "UPDATE guarded SET note = 'x'",
            "DELETE FROM guarded WHERE id = 1",
            "MERGE INTO guarded USING (SELECT 1 AS k) s ON id = k WHEN MATCHED THEN DELETE",
            "COPY guarded FROM " + SqlText.string(file),
            "TRUNCATE guarded",
            "RESTORE TABLE guarded TO VERSION " + first,
            "CREATE OR REPLACE TABLE guarded AS SELECT 9 AS id",
            "CREATE OR REPLACE TABLE guarded (id INT)",
            "CREATE OR REPLACE DYNAMIC TABLE guarded TARGET_LAG = '1 hour' AS SELECT 9 AS id",
            "ALTER TABLE guarded DROP COLUMN note",
            "ALTER TABLE guarded RENAME COLUMN note TO other",
            "ALTER TABLE guarded ADD CHECK (id < 3)")) {
      assertThatThrownBy(() -> node.run(write), write)
          .as(write)
          .hasMessageMatching(".*(is a replica|not a dynamic table).*");
    }
    RowBatch batch =
        new RowBatch(TestingQueryRunner.ADMIN, "default.guarded", RowBatch.NDJSON, Map.of());
    assertThatThrownBy(
            () ->
                node.node()
                    .rows()
                    .send(
                        batch,
                        new ByteArrayInputStream("{\"id\": 9}".getBytes(StandardCharsets.UTF_8))))
        .hasMessageContaining("is a replica");
    assertThatThrownBy(() -> load("guarded").manageSnapshots().rollbackTo(first).commit())
        .hasMessageContaining("is a replica");
    Table replica = load("guarded");
    for (UpdateSchema change :
        List.of(
            replica.updateSchema().addColumn("extra", Types.LongType.get()),
            replica.updateSchema().deleteColumn("note"),
            replica.updateSchema().deleteColumn("note").addColumn("note", Types.StringType.get()),
            replica.updateSchema().renameColumn("note", "other"),
            replica.updateSchema().moveFirst("note"),
            replica.updateSchema().updateColumn("id", Types.LongType.get()),
            replica.updateSchema().updateColumnDefault("note", Expressions.lit("x")),
            replica.updateSchema().allowIncompatibleChanges().requireColumn("note"),
            replica.updateSchema().setIdentifierFields(List.of()))) {
      assertThatThrownBy(change::commit).hasMessageContaining("is a replica");
    }

    streams.create("other", TestingStreams.bucket("guarded", "", ""));
    streams.await("other", "error", "is a replica");
    node.run("DROP STREAM other");

    // When
    assertThat(node.rows("OPTIMIZE guarded")).startsWith("[[2,1,");
    node.run("VACUUM TABLE guarded");
    node.run("COMMENT ON COLUMN guarded.note IS 'Free text'");
    node.run("ALTER TABLE guarded CREATE TAG audited");
    postgres.run("INSERT INTO guarded VALUES (4)");

    // Then
    streams.awaitRows("guarded", "SELECT sum(id)::INT FROM guarded", "[[7]]");
    node.run("DROP STREAM guarded");
    assertThat(node.rows("DELETE FROM guarded")).isEqualTo("[[3]]");
  }

  @Test
  void shouldLetTheStreamDeleteAPartitionAndChangeAColumn() throws Exception {
    postgres.run(
        """
        CREATE TABLE parts (id int PRIMARY KEY, n text, tags int[]) PARTITION BY RANGE (id);
        CREATE TABLE low PARTITION OF parts FOR VALUES FROM (0) TO (10);
        CREATE TABLE high PARTITION OF parts FOR VALUES FROM (10) TO (20);
        INSERT INTO parts VALUES (1, '1'), (11, '2')""");
    streams.create("parts", settings("", "parts"));
    streams.await("parts", "phase", "Running");

    // A changed Stream reads the source's catalog at once.
    postgres.run("DROP TABLE low");
    streams.create("parts", settings("", "public.parts"));
    streams.awaitRows("parts", "SELECT id FROM parts", "[[11]]");
    postgres.run("ALTER TABLE parts ALTER n TYPE int USING n::int");
    streams.create("parts", settings("", "parts"));

    streams.awaitRows("parts", "FROM parts", "[[11,2,null]]");
    assertThatThrownBy(() -> node.run("TRUNCATE parts")).hasMessageContaining("is a replica");
    node.run("DROP STREAM parts");
  }

  @Test
  void shouldApplyAndReportRowRetention() throws Exception {
    replicate("aging");
    node.run("ALTER TABLE aging SET (row_retention_column = 'day', row_retention_days = 1)");
    QueryRequest delete =
        TestingQueryRunner.request("DELETE FROM aging WHERE id = 1")
            .withOrigin(new Origin(Origin.Kind.JOB, "job", null));
    var gateway = node.node().engine().gateway();

    assertThat(gateway.submit(delete.withWriteId("background-query")).await().error().message())
        .contains("is a replica");
    assertThat(gateway.submit(delete).await().error()).isNull();
    postgres.run("INSERT INTO aging VALUES (2)");

    streams.awaitRows("aging", "SELECT id FROM aging", "[[2]]");
    streams.await("aging", "warnings", "Row retention has deleted rows");
    node.run("DROP STREAM aging");
  }

  @Test
  void shouldCopyAgainAfterAnotherEngineRemovedTheMark() throws Exception {
    replicate("opened");

    load("opened").updateProperties().remove(ReplicaRule.STREAM).commit();

    streams.await("opened", "warnings", "open to other writers");
    streams.await("opened", "applied_rows", "2");
    assertThatThrownBy(
            () -> load("opened").newDelete().deleteFromRowFilter(Expressions.alwaysTrue()).commit())
        .hasMessageContaining("is a replica");
    node.run("DROP STREAM opened");
  }

  @Test
  void shouldReportAFailedTableAndReleaseTablesThatLeaveTheStream() throws Exception {
    // Given
    replicate("kept", "lost", "renamed", "undropped");

    // When
    postgres.run("DROP TABLE lost");
    streams.create("kept", settings("", "lost", "kept", "renamed", "undropped"));

    // Then
    JsonNode degraded = streams.await("kept", "phase", "Degraded");
    assertThat(degraded.path("error").asText()).startsWith("1 of 4 tables failed; public.lost: ");
    assertThat(
            node.metrics()
                .getSampleValue(
                    "weir_stream_source_failed_tables",
                    new String[] {"stream"},
                    new String[] {"kept"}))
        .isEqualTo(1);
    postgres.run("INSERT INTO kept VALUES (2)");
    streams.awaitRows("kept", "SELECT count(*) FROM kept", "[[2]]");

    // When
    streams.create("kept", settings(", \"suspend\": true", "kept"));
    streams.await("kept", "phase", "Suspended");
    node.run("ALTER TABLE renamed RENAME TO archived");
    node.run("DROP TABLE undropped");
    streams.create("kept", settings("", "kept"));
    streams.await("kept", "phase", "Running");
    node.run("UNDROP TABLE undropped");

    // Then
    for (String table : List.of("lost", "archived", "undropped")) {
      assertThat(node.rows("DELETE FROM " + table)).isEqualTo("[[1]]");
    }
    node.run("DROP STREAM kept");
  }

  @Test
  void shouldStayFailedAfterTheCauseOfARequiredResyncDisappears() throws Exception {
    // Given
    String slot = replicate("halted");
    streams.create("halted", settings(", \"suspend\": true", "halted"));
    streams.await("halted", "phase", "Suspended");
    postgres.run("ALTER PUBLICATION " + slot + " RENAME TO hidden");
    streams.create("halted", settings("", "halted"));
    streams.await("halted", "hint", "resync");

    // When
    postgres.run("ALTER PUBLICATION hidden RENAME TO " + slot);
    streams.create("halted", settings("", "public.halted"));

    // Then
    assertThat(streams.await("halted", "phase", "Failed").hasNonNull("lag_seconds")).isTrue();
    streams.create("halted", settings(", \"resync\": \"1\"", "halted"));
    streams.await("halted", "phase", "Running");
    node.run("DROP STREAM halted");
  }

  @Test
  void shouldLeaveTheSlotAloneInACopyAndAdoptItAfterAMove() throws Exception {
    // Given
    String slot = replicate("moving");
    Path data = folder.resolve("data");
    node.close();
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.toList()) {
        Files.copy(file, folder.resolve("copy").resolve(data.relativize(file)));
      }
    }
    postgres.run("INSERT INTO moving VALUES (2)");

    // When
    open(folder.resolve("copy"));
    assertThat(streams.show("moving").path("phase").asText()).isIn("Starting", "Failed");
    assertThat(streams.await("moving", "phase", "Failed").path("foreign_slot").asText())
        .isEqualTo(slot);
    assertThat(node.run("DROP STREAM moving").status().warnings())
        .singleElement()
        .asString()
        .contains(slot);
    assertThat(node.rows("DELETE FROM moving")).isEqualTo("[[1]]");
    node.close();
    Path renamed = Files.move(data, folder.resolve("renamed"));
    open(renamed);
    streams.awaitRows("moving", "SELECT count(*) FROM moving", "[[2]]");
    node.close();
    // A move to another file system changes the inodes.
    Files.move(
        folder.resolve("copy/VERSION"),
        renamed.resolve("VERSION"),
        StandardCopyOption.REPLACE_EXISTING);
    postgres.run("INSERT INTO moving VALUES (3)");
    open(renamed);
    streams.await("moving", "hint", "ALTER STREAM moving ADOPT SLOT");
    node.run("ALTER STREAM moving ADOPT SLOT");

    // Then
    streams.awaitRows("moving", "SELECT count(*) FROM moving", "[[3]]");
    node.run("DROP STREAM moving");
    assertThat(postgres.rows("SELECT slot_name FROM pg_replication_slots")).doesNotContain(slot);
  }
}
