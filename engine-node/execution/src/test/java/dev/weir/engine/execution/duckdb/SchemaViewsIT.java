package dev.weir.engine.execution.duckdb;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.apache.iceberg.types.Types.NestedField.required;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.testing.TestingEngine;
import java.nio.file.Path;
import java.util.List;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how information_schema and pg_catalog describe the warehouse's tables. */
class SchemaViewsIT {
  @TempDir static Path folder;
  private static TestingEngine engine;

  @BeforeAll
  static void start() throws Exception {
    engine = new TestingEngine(folder);
    engine.warehouse().namespace("sales");
    engine
        .warehouse()
        .table(
            "orders",
            required(1, "id", Types.LongType.get()),
            optional(2, "amount", Types.DecimalType.of(12, 2), "it's in euros"),
            optional(3, "placed", Types.TimestampType.withZone()),
            optional(4, "tags", Types.ListType.ofOptional(5, Types.StringType.get())));
    engine
        .warehouse()
        .insert("orders", "SELECT 1::BIGINT, 2.5::DECIMAL(12,2), NULL::TIMESTAMPTZ, ['a']");
    engine.warehouse().table("sales.Secret", optional(1, "id", Types.LongType.get()));
    engine
        .warehouse()
        .view("totals", "SELECT sum(id) AS n FROM orders", optional(1, "n", Types.LongType.get()));
  }

  @AfterAll
  static void stop() throws Exception {
    engine.close();
  }

  @Test
  void shouldListTablesWithTheirColumns() {
    assertThat(
            engine.rows(
                "SELECT table_catalog, table_schema, table_name, table_type"
                    + " FROM information_schema.tables ORDER BY ALL"))
        .containsExactly(
            "weir,default,orders,BASE TABLE",
            "weir,default,totals,VIEW",
            "weir,sales,Secret,BASE TABLE");
    assertThat(
            engine.rows(
                "SELECT column_name, ordinal_position, is_nullable, data_type, numeric_precision,"
                    + " numeric_scale, column_comment FROM weir.information_schema.columns"
                    + " WHERE table_name = 'orders'"))
        .containsExactly(
            "id,1,NO,BIGINT,64,0,null",
            "amount,2,YES,DECIMAL(12,2),12,2,it's in euros",
            "placed,3,YES,TIMESTAMP WITH TIME ZONE,null,null,null",
            "tags,4,YES,VARCHAR[],null,null,null");
    assertThat(engine.rows("SELECT schema_name FROM information_schema.schemata"))
        .contains("default", "sales");
    assertThat(engine.rows("SELECT table_name, view_definition FROM Information_Schema.\"views\""))
        .containsExactly("totals,SELECT sum(id) AS n FROM orders");
  }

  @Test
  void shouldServePostgresClientCatalogQueries() {
    assertThat(
            engine.rows(
                "SELECT n.nspname, c.relname, a.attname, t.typname, a.attnotnull"
                    + " FROM pg_catalog.pg_class c"
                    + " JOIN pg_namespace n ON n.oid = c.relnamespace"
                    + " JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0"
                    + " LEFT JOIN pg_type t ON t.oid = a.atttypid"
                    + " WHERE c.relkind = 'r' AND n.nspname = 'default' ORDER BY a.attnum"))
        .containsExactly(
            "default,orders,id,int8,true",
            "default,orders,amount,numeric,false",
            "default,orders,placed,timestamptz,false",
            "default,orders,tags,null,false");
    assertThat(engine.rows("SELECT tablename FROM pg_tables WHERE schemaname = 'default'"))
        .containsExactly("orders");
    assertThat(engine.rows("SELECT viewname FROM pg_catalog.pg_views")).containsExactly("totals");
  }

  @Test
  void shouldBeUsableWhereverTableIs() {
    assertThat(
            engine.rows(
                "WITH c AS (SELECT count(*) AS n FROM information_schema.columns WHERE table_name ="
                    + " 'orders') SELECT o.id, c.n FROM orders o, c WHERE EXISTS (SELECT 1 FROM"
                    + " information_schema.tables t WHERE t.table_name = 'orders') AND o.id IN"
                    + " (SELECT count(*) FROM pg_catalog.pg_views)"))
        .containsExactly("1,4");
    assertThat(engine.rows("SELECT tables.table_name FROM information_schema.tables LIMIT 1"))
        .hasSize(1);
  }

  @Test
  void shouldQueryEverySystemView() {
    for (String view :
        List.of(
            "information_schema.character_sets",
            "information_schema.check_constraints",
            "information_schema.constraint_column_usage",
            "information_schema.constraint_table_usage",
            "information_schema.key_column_usage",
            "information_schema.referential_constraints",
            "information_schema.table_constraints",
            "pg_am",
            "pg_attrdef",
            "pg_collation",
            "pg_constraint",
            "pg_database",
            "pg_description",
            "pg_enum",
            "pg_index",
            "pg_indexes",
            "pg_sequence",
            "pg_sequences",
            "pg_tablespace")) {
      assertThat(engine.rows("SELECT count(*) FROM " + view)).as(view).hasSize(1);
    }
  }

  @Test
  void shouldHideUnauthorizedRelations() {
    Caller bob = TestingCallers.user("default", "bob", "Bob");
    engine.warehouse().meta().grant("bob", "sales.Secret", Policy.getDefaultInstance());
    for (String sql :
        List.of(
            "SELECT table_name FROM information_schema.tables WHERE table_schema = 'sales'",
            "SELECT column_name FROM information_schema.columns WHERE table_schema = 'sales'",
            "SELECT relname FROM pg_class WHERE relname = 'Secret'",
            "SELECT schema_name FROM information_schema.schemata WHERE schema_name = 'sales'")) {
      assertThat(engine.rows(sql)).as(sql).hasSize(1);
      assertThat(engine.rows(QueryRequest.of(bob, sql, Origin.of(Origin.Kind.CONSOLE))))
          .as(sql)
          .isEmpty();
    }
  }

  @Test
  void shouldListAvailableViewsForUnknownView() {
    assertFails("SELECT * FROM information_schema.routines", ErrorCode.TABLE_NOT_FOUND, "tables");
    assertFails("SELECT * FROM pg_catalog.pg_proc", ErrorCode.TABLE_NOT_FOUND, "pg_class");
    assertFails(
        "SELECT * FROM information_schema.tables AT (TIMESTAMP => '2026-01-01')",
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "AT");
    QueryRequest filtered =
        TestingEngine.request("SELECT * FROM information_schema.tables")
            .withFilters(
                List.of(
                    new TableFilter(
                        "information_schema.tables",
                        "table_name",
                        TableFilter.Operator.EQ,
                        List.of("orders"))));
    assertThatThrownBy(() -> engine.rows(filtered)).isInstanceOf(WeirException.class);
  }

  private static void assertFails(String sql, ErrorCode code, String hint) {
    assertThatThrownBy(() -> engine.rows(sql))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).as(e.toString()).isEqualTo(code);
              assertThat(e.hint()).contains(hint);
            });
  }
}
