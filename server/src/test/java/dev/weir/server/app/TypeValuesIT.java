package dev.weir.server.app;

import static dev.weir.server.app.TypeValue.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.apply.table.TypeNames;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.server.app.TestingValuePaths.Input;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.types.IcebergTypeMapping;
import dev.weir.types.SqlType;
import dev.weir.types.SqlTypeNames;
import dev.weir.types.Storage;
import dev.weir.web.catalog.CatalogService;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.arrow.flight.FlightRuntimeException;
import org.apache.iceberg.Schema;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends the values of {@code type-values.txt} through every input and output path of a node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TypeValuesIT {
  private List<TypeValue> values;
  private TestingLocal local;
  private TestingValuePaths paths;
  private int lastId;

  private interface Step<I, O> {
    O apply(I input) throws Exception;
  }

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    values = TypeValue.load();
    local = new TestingLocal(directory.resolve("data"));
    paths = new TestingValuePaths(local, directory);
    local.run(
        "CREATE TABLE t (id BIGINT PRIMARY KEY, %s) WITH (commit_interval = '1 second')"
            .formatted(join(where(TypeValue::isStorable), v -> v.column() + " " + v.type())));
  }

  @AfterAll
  void stop() throws Exception {
    try (TestingLocal _ = local) {
      paths.close();
    }
  }

  @Test
  void shouldHaveAValueOfEveryType() {
    assertThat(where(v -> v.isValid() && v.text() != null))
        .extracting(TypeValue::sqlType)
        .containsAll(EnumSet.complementOf(EnumSet.of(SqlType.UNKNOWN, SqlType.NULL)));
  }

  @ParameterizedTest
  @EnumSource
  void shouldStoreValidValuesUnchanged(Input input) throws Exception {
    assertAll(
        where(v -> v.isValid() && v.isStorable()),
        row -> {
          assertThat(paths.write(input, withId(row))).isEmpty();
          return paths.readJson(
              "SELECT " + join(row, TypeValue::column) + " FROM t WHERE id = " + lastId);
        },
        TypeValue::json);
  }

  @ParameterizedTest
  @EnumSource
  void shouldReportValuesThatDoNotFit(Input input) throws Exception {
    List<String> faults = new ArrayList<>();
    for (TypeValue value :
        where(
            v ->
                !v.isValid()
                    && input.carriesInvalidValues()
                    && !(v.isLossy() && input.assigns()))) {
      try {
        if (paths.write(input, withId(List.of(value))).isEmpty()) {
          faults.add(value + " was accepted");
        }
      } catch (WeirException | SQLException | FlightRuntimeException refusal) {
        if (!isDataError(refusal)) {
          faults.add(value + ": " + refusal);
        }
      }
    }
    assertThat(faults).isEmpty();
    String invalid =
        join(where(v -> !v.isValid() && !v.isLossy()), v -> "count(" + v.column() + ")");
    assertThat(paths.readJson("SELECT " + invalid + " FROM t")).containsOnly("0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{a=1.5}", "{\"a\": 1.5}"})
  void shouldCopyANestedValueInEitherNotation(String text) throws Exception {
    TypeValue map = where(value -> value.sqlType() == SqlType.MAP).getFirst();

    paths.write(
        Input.POSTGRES_TEXT_COPY,
        withId(List.of(new TypeValue(map.column(), map.type(), text, "", text))));

    assertThat(paths.readJson("SELECT " + map.column() + " FROM t WHERE id = " + lastId))
        .containsExactly("{\"a\":\"1.50\"}");
  }

  private static boolean isDataError(Exception refusal) {
    return refusal instanceof SQLException sql
        ? sql.getSQLState().matches("22...|42804")
        : (refusal instanceof WeirException weir ? weir.code().name() : refusal.getMessage())
            .matches("(?s).*(VALUE_ERROR|BAD_INPUT_FILE|TYPE_MISMATCH).*");
  }

  @Test
  void shouldReturnJson() throws Exception {
    assertAll(
        where(TypeValue::isValid), row -> paths.readJson(TypeValue.select(row)), TypeValue::json);
  }

  @Test
  void shouldWarnThatATimeLosesItsOffset() {
    var request = TestingQueryRunner.request("SELECT [TIMETZ '10:00:00+02'] AS t, now()");

    assertThat(local.node().gateway().run(request).status().warnings())
        .singleElement()
        .asString()
        .contains("column t lose their UTC offset");
  }

  @Test
  void shouldReturnArrowOverFlight() throws Exception {
    assertAll(validExcept(SqlType.TIMETZ), paths::readFlight, TypeValue::json);
  }

  @Test
  void shouldRefuseATimeWithAnOffsetOverFlight() {
    List<TypeValue> times = where(value -> value.sqlType() == SqlType.TIMETZ);

    assertThatThrownBy(() -> paths.readFlight(times))
        .hasMessageContainingAll("UTC offset", "Cast the column to VARCHAR");
  }

  @Test
  void shouldReturnPostgresText() throws Exception {
    assertAll(validExcept(SqlType.TIMETZ), paths::readPostgresText, TypeValue::postgres);
  }

  @Test
  void shouldReturnPostgresBinary() throws Exception {
    assertAll(validExcept(SqlType.TIMETZ), paths::readPostgresBinary, paths::expectedBinary);
  }

  @ParameterizedTest
  @ValueSource(strings = {"csv", "parquet"})
  void shouldExport(String format) throws Exception {
    // Tuples and unions are written as structs.
    assertAll(
        validExcept(SqlType.TIMETZ, SqlType.TUPLE, SqlType.UNION),
        row -> paths.readExport(row, format),
        _ -> "equal");
  }

  @Test
  void shouldNameTypesInTheCatalogAsSqlDoes() {
    Schema nanos =
        new Schema(
            Types.NestedField.optional(1, "a", Types.TimestampNanoType.withZone()),
            Types.NestedField.optional(2, "b", Types.TimestampNanoType.withoutZone()));
    StandaloneNode node = local.node();
    node.metaNode()
        .catalog("default")
        .buildTable(TableIdentifier.of("default", "nanos"), nanos)
        .withProperty("format-version", "3")
        .create();
    CatalogService catalog = new CatalogService(new MetaServiceCalls(node.meta()), node.catalog());

    for (String table : List.of("t", "nanos")) {
      List<ResultColumn> queried =
          node.gateway()
              .run(TestingQueryRunner.request("FROM " + table + " LIMIT 0"))
              .status()
              .columns();
      assertThat(catalog.findColumns(TestingQueryRunner.ADMIN, "default", table).orElseThrow())
          .extracting(column -> column.type().replaceAll("\"|(?<=^ENUM).*", ""))
          .containsExactlyElementsOf(
              queried.stream().map(column -> column.type().replace("\"", "")).toList());
    }
  }

  /** The client has its own list of aliases, because the CLI does not load Iceberg and Arrow. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ENUM")
  void shouldMatchEveryAliasInATableResource(SqlType type) {
    if (type.storage() instanceof Storage.Native || type.storage() instanceof Storage.Widened) {
      String stored =
          SqlTypeNames.of(IcebergTypeMapping.derived("", type.sqlName(), new AtomicInteger()));
      assertThat(type.names()).allMatch(alias -> TypeNames.isSameType(alias, stored));
    }
  }

  private List<TypeValue> where(Predicate<TypeValue> condition) {
    return values.stream().filter(condition).toList();
  }

  private List<TypeValue> validExcept(SqlType... types) {
    return where(value -> value.isValid() && !List.of(types).contains(value.sqlType()));
  }

  private List<TypeValue> withId(List<TypeValue> row) {
    String id = Integer.toString(++lastId);
    return Stream.concat(Stream.of(new TypeValue("id", "BIGINT", id, id, id)), row.stream())
        .toList();
  }

  private static void assertAll(
      List<TypeValue> row,
      Step<List<TypeValue>, List<String>> path,
      Step<TypeValue, String> expected)
      throws Exception {
    assertThat(faults(row, path, expected)).isEmpty();
  }

  /** Sends all values as one row, and halves a row that fails to find the values at fault. */
  private static List<String> faults(
      List<TypeValue> row,
      Step<List<TypeValue>, List<String>> path,
      Step<TypeValue, String> expected)
      throws Exception {
    List<String> faults = new ArrayList<>();
    List<String> actual;
    try {
      actual = path.apply(row);
    } catch (Exception | AssertionError failure) {
      if (row.size() > 1) {
        faults.addAll(faults(row.subList(0, row.size() / 2), path, expected));
        faults.addAll(faults(row.subList(row.size() / 2, row.size()), path, expected));
      }
      return faults.isEmpty() ? List.of(row + ": " + failure) : faults;
    }
    for (int i = 0; i < row.size(); i++) {
      if (!Objects.equals(actual.get(i), expected.apply(row.get(i)))) {
        faults.add(row.get(i) + " became " + actual.get(i));
      }
    }
    return faults;
  }
}
