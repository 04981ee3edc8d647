package dev.weir.apply.table;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.crds.table.Table;
import dev.weir.crds.table.TableStatus;
import dev.weir.crds.yaml.ResourceParser;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

class TablePlanTest {
  private static final String BASE =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Table
      metadata: { name: page-views }
      spec:
        warehouseRef: { name: w }
        namespace: we"b
        tableName: Views
        description: It's one view.
        columns:
          - { name: id, type: BIGINT }
          - { name: amount, type: "NUMERIC(12, 2)", doc: "The 'sum'." }
        primaryKey: [id]
        sortOrder: [{ column: amount, direction: Descending }, { column: id }]
        rowGroupRows: 16384
        retention: { snapshotDays: 1, snapshotsMin: 3 }
      """;
  private static final String STORED =
      """
      {"kind":"TABLE","primaryKey":["ID"],"sortOrder":["amount DESC","id ASC"],"doc":"It's one view.",
       "properties":{"write.target-file-size-bytes":"500000000","weir.row-group-rows":"16384",
        "history.expire.max-snapshot-age-ms":"86400000",
        "history.expire.min-snapshots-to-keep":"3","write.parquet.compression-codec":"zstd",
        "weir.managed":"resource,0,2"},
       "columns":[
        {"name":"id","type":"BIGINT","nullable":false},
        {"id":2,"name":"amount","type":"DECIMAL(12,2)","nullable":true,"doc":"The 'sum'."}]}
      """;

  private static Table table(String yaml) {
    return ResourceParser.parseOne(Table.class, "t.yaml", yaml);
  }

  private static JsonNode json(String text) throws JsonProcessingException {
    return new ObjectMapper().readTree(text);
  }

  @Test
  void shouldCreateTheWholeTableWithEveryNameQuoted() {
    // When
    TablePlan plan = TablePlan.of(table(BASE), null);

    // Then
    assertThat(plan.problems()).isEmpty();
    assertThat(plan.statements())
        .containsExactly(
            "CREATE NAMESPACE IF NOT EXISTS \"we\"\"b\"",
            """
            CREATE TABLE IF NOT EXISTS "we""b"."Views" (
              "id" BIGINT NOT NULL,
              "amount" NUMERIC(12, 2) COMMENT 'The ''sum''.',
              PRIMARY KEY ("id")
            )
            ORDER BY ("amount" DESC, "id")
            WITH (target_file_size = '500000000', row_group_rows = '16384',\
             'history.expire.max-snapshot-age-ms' = '86400000',\
             'history.expire.min-snapshots-to-keep' = '3')
            COMMENT 'It''s one view.'\
            """);
  }

  @Test
  void shouldRefuseATypeThatTheCatalogReportsByAnotherName() {
    for (String type : List.of("SERIAL", "size", "pg_catalog.varchar(3)")) {
      TablePlan plan = TablePlan.of(table(BASE.replace("BIGINT", type)), null);

      assertThat(plan.problems())
          .singleElement()
          .asString()
          .contains("cannot have the type " + type);
      assertThat(plan.statements()).isEmpty();
    }
  }

  @Test
  void shouldPlanNothingForAnUnchangedTable() throws JsonProcessingException {
    // When
    TablePlan plan = TablePlan.of(table(BASE), json(STORED));

    // Then
    assertThat(plan.statements()).isEmpty();
    assertThat(plan.problems()).isEmpty();
  }

  @Test
  void shouldMarkTheTableAndItsDescriptionsAsManaged() throws JsonProcessingException {
    // Given
    String stored = STORED.replace("resource,0,2", "").replace("\"amount\"", "\"Amount\"");

    // When
    TablePlan plan = TablePlan.of(table(BASE), json(stored));

    // Then
    assertThat(plan.statements())
        .containsExactly("ALTER TABLE \"we\"\"b\".\"Views\" SET ('weir.managed' = 'resource,0,2')");

    // And the weir.managed property is set only once, and is cleared when the Table resource is
    // deleted
    JsonNode marked = json(STORED);
    assertThat(TablePlan.of(table(BASE), marked).statements()).isEmpty();
    assertThat(TablePlan.release(table(BASE), marked))
        .hasValue("ALTER TABLE \"we\"\"b\".\"Views\" SET ('weir.managed' = '')");
    assertThat(TablePlan.release(table(BASE), json(stored))).isEmpty();
  }

  @Test
  void shouldTurnRowRetentionOnAndOff() throws JsonProcessingException {
    // Given
    Table expiring =
        table(
            BASE.replace("  primaryKey", "    - { name: seen, type: DATE }\n  primaryKey")
                .replace("snapshotsMin: 3", "snapshotsMin: 3, rows: { column: seen, days: 30 }"));
    String on = "row_retention_column = 'seen', row_retention_days = '30')";
    JsonNode stored =
        json(
            STORED.replace(
                "\"properties\":{",
                "\"properties\":{\"weir.managed\":\"resource\",\"weir.row-retention.days\":\"30\","));

    // Then
    assertThat(TablePlan.of(expiring, null).statements().getLast()).contains(on);
    assertThat(TablePlan.of(expiring, json(STORED)).statements().getLast()).endsWith("SET (" + on);
    assertThat(TablePlan.of(table(BASE), stored).statements())
        .singleElement()
        .asString()
        .endsWith("SET (row_retention_days = '0')");
    assertThat(TablePlan.release(expiring, stored).orElseThrow())
        .contains("row_retention_days = '0'");
  }

  @Test
  void shouldSetAndResetStreamingAndReplication() throws JsonProcessingException {
    // Given
    Table streamed =
        table(
            BASE.replace(
                "rowGroupRows: 16384",
                "rowGroupRows: 16384\n  replication: 2\n"
                    + "  streaming: { commitIntervalSeconds: 60, clusterRef: { name: etl } }"));
    String on = "replication = '2', commit_interval = '60 seconds', stream_cluster = 'etl')";
    JsonNode stored =
        json(
            STORED.replace(
                "\"properties\":{",
                "\"properties\":{\"weir.replication\":\"2\",\"weir.commit-interval-ms\":\"60000\","
                    + "\"weir.stream-cluster\":\"etl\","));

    // Then
    assertThat(TablePlan.of(streamed, null).statements().getLast()).contains(on);
    assertThat(TablePlan.of(streamed, json(STORED)).statements().getLast()).endsWith("SET (" + on);
    assertThat(TablePlan.of(streamed, stored).statements()).isEmpty();
    assertThat(TablePlan.of(table(BASE), stored).statements().getLast())
        .endsWith("SET (replication = '', commit_interval = '', stream_cluster = '')");
    assertThatThrownBy(
            () ->
                table(BASE.replace("rowGroupRows: 16384", "streaming: { versionColumn: amount }")))
        .hasMessageContaining("\"amount\" is not a timestamp or integer column");
  }

  @Test
  void shouldRejectRowRetentionWithoutTemporalColumn() {
    String yaml = BASE.replace("snapshotsMin: 3", "rows: { column: amount, days: 30 }");

    assertThatThrownBy(() -> table(yaml))
        .hasMessageContaining("\"amount\" is not a date or timestamp column");
    assertThatThrownBy(() -> table(yaml.replace("column: amount, days", "column: seen, days")))
        .hasMessageContaining("\"seen\" is not defined in columns");
  }

  @Test
  void shouldAddColumns() throws JsonProcessingException {
    // Given
    String more = BASE.replace("  primaryKey", "    - { name: note, type: VARCHAR }\n  primaryKey");

    // When
    TablePlan plan = TablePlan.of(table(more), json(STORED));

    // Then
    assertThat(plan.problems()).isEmpty();
    assertThat(plan.statements())
        .containsExactly("ALTER TABLE \"we\"\"b\".\"Views\" ADD COLUMN \"note\" VARCHAR");
  }

  @Test
  void shouldSetOnlyTheSettingsThatChanged() throws JsonProcessingException {
    // Given
    String changed =
        BASE.replace("snapshotDays: 1", "snapshotDays: 2")
            .replace("It's one view.", "A view.")
            .replace("The 'sum'.", "Cents.")
            .replace("rowGroupRows: 16384", "rowGroupRows: 16384\n  targetFileSizeBytes: 2000000");

    // When
    TablePlan plan = TablePlan.of(table(changed), json(STORED));

    // Then
    assertThat(plan.problems()).isEmpty();
    assertThat(plan.statements())
        .containsExactly(
            "ALTER TABLE \"we\"\"b\".\"Views\" ALTER COLUMN \"amount\" COMMENT 'Cents.'",
            "ALTER TABLE \"we\"\"b\".\"Views\" SET (target_file_size = '2000000',"
                + " 'history.expire.max-snapshot-age-ms' = '172800000', comment = 'A view.')");
  }

  @Test
  void shouldKeepCommentsThatTheSpecOmits() throws JsonProcessingException {
    // Given
    String withoutComments =
        BASE.replaceFirst("description: .*", "").replace(", doc: \"The 'sum'.\"", "");

    // Then
    JsonNode stored = json(STORED.replace("resource,0,2", "resource"));
    assertThat(TablePlan.of(table(withoutComments), stored).statements()).isEmpty();
  }

  @Test
  void shouldRejectARename() throws JsonProcessingException {
    for (String changed :
        new String[] {
          BASE.replace("tableName: Views", "tableName: Others"),
          BASE.replace("namespace: we\"b", "namespace: other")
        }) {
      for (JsonNode stored : new JsonNode[] {null, json(STORED)}) {
        // Given
        Table moved = table(changed);
        moved.setStatus(
            new TableStatus(
                List.of(), 1L, "we\"b.Views", "u", 1L, 1L, 1, List.of(), List.of(), null, null));

        // When
        TablePlan plan = TablePlan.of(moved, stored);

        // Then
        assertThat(plan.statements()).isEmpty();
        assertThat(plan.problems())
            .singleElement(as(InstanceOfAssertFactories.STRING))
            .startsWith("table we\"b.Views cannot be renamed to");
      }
    }
  }

  @Test
  void shouldCreateATableWithDefaultsAndWithoutAKey() {
    String yaml =
        BASE.replace("  primaryKey: [id]\n", "")
            .replace("type: BIGINT }", "type: BIGINT, default: '7 -- lucky' }");

    assertThat(TablePlan.of(table(yaml), null).statements().getLast())
        .contains("\"id\" BIGINT DEFAULT 7,\n")
        .doesNotContain("PRIMARY KEY");
  }

  @Test
  void shouldRecognizeTheStoredFormOfASequenceDefault() throws JsonProcessingException {
    String stored =
        STORED
            .replace("{\"name\":\"id\"", "{\"id\":1,\"name\":\"id\"")
            .replace(
                "\"properties\":{", "\"properties\":{\"weir.default.1\":\"nextval('default.s')\",");
    for (String name : List.of("'s'", "'s'::regclass", "'default.s'", "'other.s'")) {
      String yaml =
          BASE.replace("type: BIGINT }", "type: BIGINT, default: \"nextval(" + name + ")\" }");
      assertThat(TablePlan.of(table(yaml), json(stored)).statements())
          .hasSize(name.contains("other") ? 1 : 0);
    }
  }

  @Test
  void shouldWidenTypesAndChangeDefaultsAndNullability() throws JsonProcessingException {
    // Given
    String changed =
        BASE.replace(
                "\"NUMERIC(12, 2)\"",
                "\"NUMERIC(20, 2)\", nullable: false, default: 'round(1.234, 2)'")
            .replace(
                "  primaryKey",
                "    - { name: state, type: VARCHAR, nullable: false, default: \"'new'\" }\n  primaryKey");
    String stored =
        STORED
            .replace("{\"name\":\"id\"", "{\"id\":1,\"name\":\"id\"")
            .replace("\"properties\":{", "\"properties\":{\"weir.default.1\":\"5\",");

    // Then
    assertThat(TablePlan.of(table(changed), json(stored)).statements())
        .map(statement -> statement.substring(statement.indexOf("COLUMN")))
        .containsExactly(
            "COLUMN \"id\" DROP DEFAULT",
            "COLUMN \"amount\" TYPE NUMERIC(20, 2)",
            "COLUMN \"amount\" SET NOT NULL",
            "COLUMN \"amount\" SET DEFAULT (round(1.234, 2))",
            "COLUMN \"state\" VARCHAR NOT NULL DEFAULT 'new'");
    assertThat(
            TablePlan.of(
                    table(BASE.replace("type: BIGINT }", "type: BIGINT, default: '5' }")),
                    json(stored))
                .statements())
        .isEmpty();
    assertThat(TypeNames.isWidening("STRUCT(a INTEGER, b FLOAT[])", "struct(A int8, b double[])"))
        .isTrue();
    assertThat(TypeNames.isWidening("DECIMAL(12,2)", "DECIMAL(14,3)")).isFalse();
    assertThat(TypeNames.isWidening("BIGINT", "INTEGER")).isFalse();
    assertThat(List.of("text", "enum('s','m','l')", "enum('s','l')", "ENUM('s')", "JSON", "INT"))
        .filteredOn(to -> TypeNames.isWidening("ENUM('s', 'l')", to))
        .containsExactly("text", "enum('s','m','l')");
    assertThat(List.of("text", "json", "ENUM('s')", "JSONB"))
        .filteredOn(to -> TypeNames.isWidening("JSON", to))
        .containsExactly("text");
  }

  @Test
  void shouldListEveryIncompatibleChangeAndPlanNothing() throws JsonProcessingException {
    // Given
    String changed =
        BASE.replace("NUMERIC(12, 2)", "DATE")
            .replace(
                "  primaryKey", "    - { name: must, type: DATE, nullable: false }\n  primaryKey");
    String stored =
        STORED
            .replace("[\"ID\"]", "[\"other\"]")
            .replace("amount DESC", "amount ASC")
            .replace("}]}", "},{\"name\":\"other\",\"type\":\"DATE\",\"nullable\":false}]}");

    // When
    TablePlan plan = TablePlan.of(table(changed), json(stored));

    // Then
    assertThat(plan.statements()).isEmpty();
    assertThat(plan.problems())
        .anyMatch(problem -> problem.startsWith("column amount is DECIMAL(12,2) and cannot"))
        .anyMatch(problem -> problem.startsWith("new column must must be nullable"))
        .anyMatch(problem -> problem.startsWith("column other is in the table but not in"))
        .anyMatch(problem -> problem.startsWith("the primary key is (other)"))
        .anyMatch(problem -> problem.startsWith("the sort order is (amount ASC, id ASC)"))
        .hasSize(5);
  }

  @Test
  void shouldAcceptASortOrderThatFollowsThePrimaryKey() throws JsonProcessingException {
    String sorted = STORED.replace("[\"amount DESC\",\"id ASC\"]", "[\"id ASC\",\"amount DESC\"]");
    Table afterKey = table(BASE.replace(", { column: id }]", "]"));

    assertThat(TablePlan.of(afterKey, new ObjectMapper().readTree(sorted)).problems()).isEmpty();
    assertThat(TablePlan.of(table(BASE), new ObjectMapper().readTree(sorted)).problems())
        .singleElement()
        .asString()
        .contains("sorted by its primary key first");
  }

  @Test
  void shouldPartitionOnlyNewTables() throws JsonProcessingException {
    // Given
    Table table =
        table(
            BASE
                + "  partitioning: [{ column: id, transform: Bucket, width: 16 }, { column: amount"
                + " }]\n");

    // When, then
    assertThat(TablePlan.of(table, null).statements().getLast())
        .contains("\nPARTITION BY (bucket(16, \"id\"), \"amount\")\nORDER BY");
    assertThat(
            TablePlan.of(
                    table,
                    json(
                        STORED.replace(
                            "\"doc\":\"It's",
                            "\"partitioning\":[\"bucket(16, ID)\",\"amount\"],\"doc\":\"It's")))
                .problems())
        .isEmpty();
    assertThat(
            TablePlan.of(
                    table,
                    json(STORED.replace("\"doc\":\"It's", "\"partitioning\":[],\"doc\":\"It's")))
                .problems())
        .singleElement(as(InstanceOfAssertFactories.STRING))
        .startsWith("the table is partitioned by ()");
  }

  @Test
  void shouldRecognizeTypeAliases() {
    assertThat(TypeNames.normalize("varchar(20)")).isEqualTo("VARCHAR");
    assertThat(TypeNames.isSameType("int", "INTEGER")).isTrue();
    assertThat(TypeNames.isSameType("timestamp  with time zone", "TIMESTAMPTZ")).isTrue();
    assertThat(TypeNames.isSameType("struct(a int)", "STRUCT(\"a\" INTEGER)")).isTrue();
    assertThat(TypeNames.isSameType("text[]", "VARCHAR[]")).isTrue();
    assertThat(TypeNames.isSameType("map( string , int8 )", "MAP(VARCHAR, BIGINT)")).isTrue();
    assertThat(TypeNames.isSameType("DECIMAL(12,2)", "DECIMAL(12,3)")).isFalse();
  }
}
