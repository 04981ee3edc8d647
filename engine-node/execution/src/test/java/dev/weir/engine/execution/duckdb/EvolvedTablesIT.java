package dev.weir.engine.execution.duckdb;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.apache.iceberg.types.Types.NestedField.required;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.testing.TestingDeletes;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.UpdateSchema;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.expressions.Literal;
import org.apache.iceberg.mapping.MappingUtil;
import org.apache.iceberg.mapping.NameMappingParser;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reading data files that predate their table's current schema or partition spec. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EvolvedTablesIT {
  private TestingEngine engine;
  private TestingIcebergWarehouse warehouse;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    engine = engine(folder);
    warehouse = engine.warehouse();
  }

  TestingEngine engine(Path root) throws Exception {
    return new TestingEngine(root);
  }

  @AfterAll
  void stop() throws Exception {
    engine.close();
  }

  private Table load(String table) {
    return warehouse.meta().catalog().loadTable(TestingIcebergWarehouse.id(table));
  }

  private void evolve(String table, Consumer<UpdateSchema> change) {
    UpdateSchema update = load(table).updateSchema();
    change.accept(update);
    update.commit();
  }

  @Test
  void shouldReadColumnsAfterRenameDropAndTypePromotion() {
    warehouse.table(
        "columns",
        required(1, "id", Types.IntegerType.get()),
        optional(2, "a", Types.StringType.get()),
        optional(3, "b", Types.StringType.get()),
        optional(4, "f", Types.FloatType.get()),
        optional(5, "d", Types.DecimalType.of(5, 2)));
    warehouse.insert("columns", "VALUES (1::INTEGER, 'a1', 'b1', 1.5::FLOAT, 1.25::DECIMAL(5,2))");

    // Swap the names a and b through a temporary name.
    evolve("columns", schema -> schema.renameColumn("a", "c"));
    evolve("columns", schema -> schema.renameColumn("b", "a"));
    evolve("columns", schema -> schema.renameColumn("c", "b"));
    evolve(
        "columns",
        schema ->
            schema
                .updateColumn("id", Types.LongType.get())
                .updateColumn("f", Types.DoubleType.get())
                .updateColumn("d", Types.DecimalType.of(12, 2)));
    warehouse.insert(
        "columns", "VALUES (3000000000, 'b2', 'a2', 2.5::DOUBLE, 1234567890.25::DECIMAL(12,2))");

    assertThat(engine.rows("SELECT id, a, b, f, d FROM columns ORDER BY id"))
        .containsExactly("1,b1,a1,1.5,1.25", "3000000000,a2,b2,2.5,1234567890.25");
    assertThat(engine.rows("SELECT id FROM columns WHERE a = 'b1' AND d < 2")).containsExactly("1");

    evolve("columns", schema -> schema.deleteColumn("a"));
    evolve("columns", schema -> schema.addColumn("a", Types.StringType.get()));
    assertThat(engine.rows("SELECT a FROM columns")).containsExactly("null", "null");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void shouldMatchANativeTableAfterRandomChanges(int seed, @TempDir Path folder) throws Exception {
    Random random = new Random(seed);
    String table = "random" + seed;
    Types.IntegerType integer = Types.IntegerType.get();
    warehouse.table(
        table,
        required(1, "id", integer),
        optional(2, "a", integer),
        optional(3, "b", integer),
        optional(4, "c", integer));
    TestingDeletes deletes = new TestingDeletes(warehouse, folder);
    deletes.upgrade(table);
    String rows =
        "SELECT range::INT AS id, id + 100 AS a, id + 200 AS b, id + 300 AS c FROM range(20)";
    DataFile first = warehouse.insert(table, rows);
    List<String> names = new ArrayList<>(List.of("a", "b", "c", "d"));
    try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
        Statement model = connection.createStatement()) {
      model.execute("CREATE TABLE " + table + " AS " + rows);
      for (int step = 0; step < 8; step++) {
        // The last name is unused.
        Collections.shuffle(names.subList(0, 3), random);
        String name = names.getFirst();
        String alter = "ALTER TABLE " + table;
        switch (random.nextInt(4)) {
          case 0 -> {
            evolve(table, schema -> schema.updateColumn(name, Types.LongType.get()));
            model.execute(alter + " ALTER " + name + " TYPE BIGINT");
          }
          case 1 -> {
            Integer value = random.nextBoolean() ? 250 : null;
            evolve(table, schema -> schema.deleteColumn(name));
            evolve(
                table,
                schema ->
                    schema.addColumn(name, integer, "", value == null ? null : Literal.of(value)));
            model.execute(alter + " DROP " + name);
            model.execute(alter + " ADD " + name + " INT DEFAULT " + value);
          }
          default -> {
            evolve(table, schema -> schema.renameColumn(name, names.getLast()));
            model.execute(alter + " RENAME " + name + " TO " + names.getLast());
            Collections.swap(names, 0, 3);
          }
        }
        if (step == 2 * seed) {
          deletes.byVector(table, first, List.of(19L));
          model.execute("DELETE FROM " + table + " WHERE id = 19");
        }
        if (step >= 8 - seed) {
          String row = "VALUES (" + (20 + step) + ", 1, 222, 999)";
          warehouse.insert(table, row);
          model.execute("INSERT INTO " + table + " " + row);
        }
        for (String query :
            List.of(
                "SELECT list(t ORDER BY id)::VARCHAR || typeof(first(t)) FROM %s t",
                "SELECT [min(%2$s), max(%3$s), count(%4$s)]::VARCHAR FROM %1$s",
                "SELECT sum(%3$s) FROM %1$s WHERE %2$s > 210",
                "SELECT t::VARCHAR FROM %s t ORDER BY %s DESC, id LIMIT 1")) {
          String sql = query.formatted(table, names.get(0), names.get(1), names.get(2));
          try (ResultSet expected = model.executeQuery(sql)) {
            assertThat(expected.next()).isTrue();
            assertThat(engine.rows(sql))
                .as("step %s: %s", step, sql)
                .containsExactly(String.valueOf(expected.getString(1)));
          }
        }
      }
    }
  }

  @Test
  void shouldKeepTheOrderOfFilesWithAlternatingLayouts() {
    warehouse.table("ordered", optional(1, "a", Types.LongType.get()));
    List<String> names = List.of("a", "b", "a", "b");
    for (int i = 0; i < 3; i++) {
      warehouse.insert("ordered", "VALUES (" + i + "::BIGINT)");
      load("ordered").updateSchema().renameColumn(names.get(i), names.get(i + 1)).commit();
    }

    // The manifests list the newest file first.
    assertThat(engine.rows("SELECT * FROM ordered")).containsExactly("2", "1", "0");

    // Nine layouts exceed the limit on scans.
    for (int i = 3; i < 9; i++) {
      load("ordered").updateSchema().renameColumn(i == 3 ? "b" : "c" + (i - 1), "c" + i).commit();
      warehouse.insert("ordered", "VALUES (" + i + "::BIGINT)");
    }
    assertThat(engine.rows("SELECT * FROM ordered"))
        .containsExactly("8", "7", "6", "5", "4", "3", "2", "1", "0");
  }

  @Test
  void shouldIgnoreBoundsOfSwappedColumnsAndDeletedRows(@TempDir Path folder) {
    Types.LongType bigint = Types.LongType.get();
    warehouse.table(
        "swapped",
        optional(1, "a", bigint),
        optional(2, "b", bigint),
        optional(3, "s", Types.StringType.get()));
    String rows =
        "SELECT range AS b, if(range < 20, -range, NULL) AS a, repeat('é', 200) || range AS filename FROM range(%s, %s)";
    List<DataFile> files = new ArrayList<>();
    for (int first = 0; first < 30; first += 10) {
      files.add(warehouse.insert("swapped", rows.formatted(first, first + 10)));
    }
    evolve("swapped", schema -> schema.renameColumn("a", "c").renameColumn("s", "filename"));
    evolve("swapped", schema -> schema.renameColumn("b", "a"));
    evolve("swapped", schema -> schema.renameColumn("c", "b"));
    assertSwappedEquals(rows.formatted(0, 30));

    TestingDeletes deletes = new TestingDeletes(warehouse, folder);
    deletes.byPosition("swapped", files.get(0), List.of(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L, 9L));
    deletes.byPosition("swapped", files.get(1), List.of(9L));
    deletes.byPosition("swapped", files.get(2), List.of(8L, 9L));
    assertSwappedEquals(rows.formatted(8, 28) + " WHERE range NOT IN (9, 19)");
  }

  private void assertSwappedEquals(String rows) {
    for (String sql :
        List.of(
            "SELECT min(a), max(a), min(b), max(b), count(*) FROM swapped",
            "SELECT min(filename), max(filename) FROM swapped",
            "SELECT count(a), count(b) FROM swapped",
            "SELECT count(*) FROM swapped WHERE b + 1 > 20",
            "SELECT sum(b) FROM swapped WHERE a IS NULL OR filename LIKE '%é8'",
            "SELECT sum(b) FROM swapped JOIN range(22, 40) ON b = range",
            "SELECT a, count(*) FROM swapped GROUP BY a ORDER BY a",
            "SELECT * FROM swapped ORDER BY b LIMIT 3",
            "SELECT * FROM swapped ORDER BY b DESC LIMIT 3 OFFSET 11",
            "SELECT a FROM swapped ORDER BY a NULLS FIRST LIMIT 10")) {
      assertThat(engine.rows(sql))
          .as(sql)
          .isEqualTo(engine.rows("WITH swapped AS (" + rows + ") " + sql));
    }
  }

  @Test
  void shouldFindNanAndNullsInLaterFiles() {
    warehouse.table("bounds", optional(1, "f", Types.FloatType.get()));
    for (String value : List.of("2", "'NaN'", "NULL", "3")) {
      warehouse.insert("bounds", "VALUES (1::FLOAT), (" + value + "::FLOAT)");
    }
    String sql = "SELECT max(f), count(f), count(*) FILTER (f > 5), count(*) FROM bounds";
    assertThat(engine.rows(sql)).containsExactly("NaN,7,1,8");

    evolve("bounds", schema -> schema.updateColumn("f", Types.DoubleType.get()));
    assertThat(engine.rows(sql)).containsExactly("NaN,7,1,8");
  }

  @Test
  void shouldFollowNestedFields() {
    warehouse.table(
        "nested",
        required(1, "id", Types.LongType.get()),
        optional(
            2,
            "s",
            Types.StructType.of(
                optional(3, "x", Types.IntegerType.get()),
                optional(4, "y", Types.StringType.get()))),
        optional(
            5,
            "l",
            Types.ListType.ofOptional(
                6,
                Types.StructType.of(
                    optional(7, "p", Types.IntegerType.get()),
                    optional(8, "q", Types.IntegerType.get())))));
    warehouse.insert(
        "nested",
        "VALUES (1::BIGINT, {'x': 5::INTEGER, 'y': 'why'}, [{'p': 1::INTEGER, 'q': 2::INTEGER}])");

    evolve("nested", schema -> schema.renameColumn("s.x", "z"));
    evolve("nested", schema -> schema.updateColumn("s.z", Types.LongType.get()));
    evolve("nested", schema -> schema.deleteColumn("s.y"));
    evolve("nested", schema -> schema.addColumn("s", "x", Types.StringType.get()));
    evolve("nested", schema -> schema.renameColumn("l.element.p", "r"));

    assertThat(engine.rows("SELECT s.z, s.x, l[1].r, l[1].q FROM nested"))
        .containsExactly("5,null,1,2");
  }

  @Test
  void shouldUseInitialDefaultForOldRows() {
    warehouse.table("defaults", required(1, "id", Types.LongType.get()));
    warehouse.insert("defaults", "VALUES (1::BIGINT)");
    load("defaults").updateProperties().set(TableProperties.FORMAT_VERSION, "3").commit();
    evolve(
        "defaults",
        schema ->
            schema
                .addColumn("n", Types.IntegerType.get(), "", Literal.of(42))
                .addColumn("t", Types.StringType.get(), "", Literal.of("it's"))
                .addColumn(
                    "d",
                    Types.DateType.get(),
                    "",
                    Literal.of("2026-02-03").to(Types.DateType.get()))
                .addColumn(
                    "z",
                    Types.TimestampType.withoutZone(),
                    "",
                    Literal.of("2026-02-03T04:05:06.000007").to(Types.TimestampType.withoutZone()))
                .addColumn("m", Types.DecimalType.of(9, 2), "", Literal.of(new BigDecimal("1.25")))
                .addColumn("b", Types.BooleanType.get(), "", Literal.of(true))
                .addColumn(
                    "x",
                    Types.BinaryType.get(),
                    "",
                    Literal.of(ByteBuffer.wrap(new byte[] {1, -1}))));

    assertThat(engine.rows("SELECT id, n, t, d, z, m, b, hex(x) FROM defaults"))
        .containsExactly("1,42,it's,2026-02-03,2026-02-03 04:05:06.000007,1.25,true,01FF");
    assertThat(engine.rows("SELECT count(*) FROM defaults WHERE n = 42 AND b"))
        .containsExactly("1");
    assertThat(engine.rows("SELECT count(*) FROM defaults WHERE n IS NULL")).containsExactly("0");
  }

  @Test
  void shouldReadFilesWithoutFieldIdsByNameMapping() {
    warehouse.table(
        "added",
        required(1, "id", Types.LongType.get()),
        optional(2, "a", Types.StringType.get()),
        optional(3, "s", Types.StructType.of(optional(4, "x", Types.LongType.get()))));
    Table table = load("added");
    table
        .updateProperties()
        .set(
            TableProperties.DEFAULT_NAME_MAPPING,
            NameMappingParser.toJson(MappingUtil.create(table.schema())))
        .commit();
    warehouse.add("added", "VALUES (1::BIGINT, 'one', {'x': 10::BIGINT}), (2, 'two', {'x': 20})");
    evolve("added", schema -> schema.renameColumn("a", "b"));
    evolve("added", schema -> schema.addColumn("c", Types.StringType.get()));
    warehouse.insert("added", "VALUES (3::BIGINT, 'three', {'x': 30::BIGINT}, 'new')");

    assertThat(engine.rows("SELECT id, b, s.x, c FROM added ORDER BY id"))
        .containsExactly("1,one,10,null", "2,two,20,null", "3,three,30,new");
    assertThat(engine.rows("SELECT id FROM added WHERE b = 'two'")).containsExactly("2");
  }

  @Test
  void shouldReadFilesWithoutFieldIdsAndWithoutAMapping() {
    warehouse.table("plain", required(1, "id", Types.LongType.get()));
    warehouse.add("plain", "VALUES (1::BIGINT), (2)");

    assertThat(engine.rows("SELECT sum(id) FROM plain")).containsExactly("3");
  }

  @Test
  void shouldFillMissingColumnsFromPartitionValues() {
    warehouse.table(
        "hive",
        required(1, "id", Types.LongType.get()),
        optional(2, "region", Types.StringType.get()));
    load("hive").updateSpec().addField("region").commit();
    load("hive")
        .updateProperties()
        .set(
            TableProperties.DEFAULT_NAME_MAPPING,
            NameMappingParser.toJson(MappingUtil.create(load("hive").schema())))
        .commit();
    warehouse.addMigrated("hive", "VALUES (1::BIGINT), (2)", "region", "north");
    warehouse.addMigrated("hive", "VALUES (3::BIGINT)", "region", "it's south");
    warehouse.insert("hive", "VALUES (4::BIGINT, 'west')", "west");

    assertThat(engine.rows("SELECT id, region FROM hive ORDER BY id"))
        .containsExactly("1,north", "2,north", "3,it's south", "4,west");
    assertThat(engine.rows("SELECT id FROM hive WHERE region = 'it''s south'"))
        .containsExactly("3");
  }

  @Test
  void shouldTruncateNanosecondsToMicroseconds() {
    warehouse.table("nanos", required(1, "id", Types.LongType.get()));
    load("nanos").updateProperties().set(TableProperties.FORMAT_VERSION, "3").commit();
    evolve("nanos", schema -> schema.addColumn("t", Types.TimestampNanoType.withoutZone()));
    warehouse.insert(
        "nanos", "VALUES (1::BIGINT, '2020-12-31 23:59:59.999999999'::TIMESTAMP_NS), (2, NULL)");

    assertThat(engine.rows("SELECT id, t, typeof(t), year(t) FROM nanos ORDER BY id"))
        .containsExactly("1,2020-12-31 23:59:59.999999,TIMESTAMP,2020", "2,null,TIMESTAMP,null");
    assertThat(engine.rows("SELECT id FROM nanos WHERE t > TIMESTAMP '2020-12-31 23:59:59'"))
        .containsExactly("1");
  }

  @Test
  void shouldReportColumnsThatDifferOnlyInCase() {
    warehouse.table(
        "letters",
        required(1, "id", Types.LongType.get()),
        optional(2, "body", Types.StringType.get()));
    warehouse.insert("letters", "VALUES (1::BIGINT, 'small')");
    evolve("letters", schema -> schema.addColumn("Body", Types.StringType.get()));

    assertThatThrownBy(() -> engine.rows("SELECT id FROM letters"))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.STATEMENT_NOT_SUPPORTED);
              assertThat(e.getMessage()).contains("body and Body");
            });

    evolve("letters", schema -> schema.renameColumn("Body", "head"));
    assertThat(engine.rows("SELECT * FROM letters")).containsExactly("1,small,null");
  }

  @Test
  void shouldReadFilesOfAllPartitionSpecs() {
    warehouse.table(
        "parts",
        required(1, "id", Types.LongType.get()),
        optional(2, "region", Types.StringType.get()));
    warehouse.insert("parts", "VALUES (1::BIGINT, 'north'), (2, 'south')");
    load("parts").updateSpec().addField("region").commit();
    warehouse.insert("parts", "VALUES (3::BIGINT, 'north')", "north");
    warehouse.insert("parts", "VALUES (4::BIGINT, 'south')", "south");
    load("parts")
        .updateSpec()
        .removeField("region")
        .addField(Expressions.truncate("id", 10))
        .commit();
    warehouse.insert("parts", "VALUES (15::BIGINT, 'north'), (16, 'south')", "10");

    assertThat(engine.rows("SELECT id FROM parts WHERE region = 'north' ORDER BY id"))
        .containsExactly("1", "3", "15");
    assertThat(engine.rows("SELECT region FROM parts WHERE id IN (2, 16)"))
        .containsExactly("south", "south");
    assertThat(engine.rows("SELECT count(*) FROM parts WHERE id > 10")).containsExactly("2");
  }
}
