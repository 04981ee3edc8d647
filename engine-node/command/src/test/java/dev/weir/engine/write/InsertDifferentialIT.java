package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.parameter.ParameterBinding;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs random INSERTs on Weir and on plain DuckDB, and compares failures and tables. */
class InsertDifferentialIT {
  private static final int COLUMNS = 4;
  private static final List<String> CONFLICT_CLAUSES =
      List.of("", "", "", "REPLACE", "NOTHING", "UPDATE", "SET");

  /**
   * @param literals literals of various types, most of which can be cast to the column type
   * @param parameters parameter values of various types, most of which can be cast too
   */
  private record ColumnKind(String type, List<String> literals, List<Object> parameters) {}

  private static final List<String> NUMBERS =
      List.of(
          "7",
          "-3",
          "2.5",
          "3.5::DOUBLE",
          "'18.75'",
          "'0042'",
          "1e3",
          "true",
          "1.005",
          "16777217",
          "0.1::FLOAT",
          "10 / 4",
          "(SELECT 6)",
          "'-0.5'");
  private static final List<Object> BOUND_NUMBERS =
      List.of(12L, 2.5, 0.1, "44.49", new BigDecimal("8.125"), true, 16_777_217L);
  private static final List<String> TIMES =
      List.of(
          "DATE '2031-05-06'",
          "'2031-05-06 07:08:09'",
          "TIMESTAMP '1969-12-31 23:59:59.5'",
          "'2031-05-06'",
          "TIMESTAMPTZ '2031-05-06 23:30:00-05'",
          "'2031-05-06 07:08:09.1234567'",
          "'2031-05-06 01:00:00+03'");
  private static final List<Object> BOUND_TIMES =
      List.of(
          LocalDate.of(2030, 2, 28),
          LocalDateTime.of(2030, 2, 28, 13, 14, 15),
          Instant.parse("2030-02-28T23:00:00.000001Z"),
          "2030-02-28 04:05:06");

  private static final List<ColumnKind> KINDS =
      List.of(
          new ColumnKind("INTEGER", NUMBERS, BOUND_NUMBERS),
          new ColumnKind(
              "BIGINT", with(NUMBERS, "9007199254740993", "'9007199254740995'"), BOUND_NUMBERS),
          new ColumnKind("FLOAT", with(NUMBERS, "'nan'"), BOUND_NUMBERS),
          new ColumnKind("FLOAT(53)", with(NUMBERS, "7654321.98", "'-inf'"), BOUND_NUMBERS),
          new ColumnKind("DECIMAL(12,2)", NUMBERS, BOUND_NUMBERS),
          new ColumnKind(
              "DECIMAL(38,10)", with(NUMBERS, "1234567890123456789.0123456789"), BOUND_NUMBERS),
          new ColumnKind(
              "BOOLEAN",
              List.of("true", "0", "'f'", "2.5", "'yes'", "1 < 2"),
              List.of(false, 1L, "true")),
          new ColumnKind(
              "VARCHAR",
              with(
                  NUMBERS,
                  "'a,b)'",
                  "'it''s'",
                  "DATE '2031-05-06'",
                  "[1, 2]",
                  "{'k': 1}",
                  "$$(,$$",
                  "1.50",
                  "'x' /* , */ || 1"),
              List.of("007", 5L, 2.50, true, LocalDate.of(2030, 1, 1))),
          new ColumnKind("DATE", TIMES, BOUND_TIMES),
          new ColumnKind("TIMESTAMP", TIMES, BOUND_TIMES),
          new ColumnKind("TIMESTAMPTZ", TIMES, BOUND_TIMES),
          new ColumnKind(
              "TIME",
              List.of("TIME '01:02:03'", "'04:05:06.789'", "TIMESTAMP '2031-05-06 07:08:09'"),
              List.of("10:11:12")),
          new ColumnKind(
              "UUID",
              List.of(
                  "'0e984725-c51c-4bf4-9960-e1c80e27aba0'",
                  "UUID 'ffffffff-0000-4000-8000-000000000001'"),
              List.of("00000000-0000-4000-8000-00000000000a")),
          new ColumnKind(
              "BLOB",
              List.of("'\\x00\\xFF'", "'plain'", "'\\xAA'::BLOB"),
              List.of(new byte[] {1, -2}, "text")),
          new ColumnKind(
              "DECIMAL(6,2)[]",
              List.of("[1, 2]", "['3.25']", "'[4.5, NULL]'", "[]", "[1.005, 2]", "[NULL]"),
              List.of("[9.99]")),
          new ColumnKind(
              "VARCHAR[][]",
              List.of("[[1], [2, 3]]", "[['01']]", "[[1.50], NULL]", "'[[a]]'"),
              List.of("[[007]]")),
          new ColumnKind(
              "STRUCT(n DECIMAL(6,2), s VARCHAR)",
              List.of(
                  "{'n': 1, 's': 2}",
                  "{'n': '3.75', 's': '04'}",
                  "{'s': 'only'}",
                  "(5.5, 'row')",
                  "{'s': 1.0, 'n': 2.125}"),
              List.of("{'n': 1.25, 's': 'p'}")),
          new ColumnKind(
              "MAP(VARCHAR, DOUBLE)",
              List.of("MAP {'a': 1}", "MAP {1: '2.5'}", "MAP {'01': 0.25, 'b': NULL}", "MAP {}"),
              List.of("{k=1.5}")));

  /** Values that most types reject. */
  private static final List<String> MISFITS =
      List.of("'n/a'", "99999999999999999999", "DATE '2031-01-01'", "[1]", "''");

  @TempDir Path folder;

  private static List<String> with(List<String> values, String... more) {
    return Stream.concat(values.stream(), Stream.of(more)).toList();
  }

  @Test
  void shouldStoreWhatDuckDbStores() throws Exception {
    compare(36, 1, 20);
  }

  @Test
  @Tag("long")
  void shouldStoreWhatDuckDbStoresForManyStatements() throws Exception {
    compare(Long.getLong("weir.seed", 1), 6, 30);
  }

  /**
   * Runs random INSERTs on Weir and on DuckDB and compares the outcomes. Each round creates several
   * tables that together cover every column type.
   */
  private void compare(long seed, int rounds, int statementsPerTable) throws Exception {
    Random random = new Random(seed);
    List<Boolean> outcomes = new ArrayList<>();
    try (TestingStatements weir = new TestingStatements(folder);
        Connection duck = DriverManager.getConnection("jdbc:duckdb:")) {
      execute(duck, "SET TimeZone = 'UTC'", List.of());
      for (int round = 0; round < rounds; round++) {
        List<ColumnKind> kinds = new ArrayList<>(KINDS);
        Collections.shuffle(kinds, random);
        for (int from = 0; from < kinds.size(); from += COLUMNS) {
          Tables tables =
              new Tables(
                  weir,
                  duck,
                  "t" + round + "_" + from,
                  kinds.subList(from, Math.min(from + COLUMNS, kinds.size())));
          tables.create();
          for (int i = 0; i < statementsPerTable; i++) {
            outcomes.add(tables.insert(random));
          }
        }
      }
    }
    assertThat(Collections.frequency(outcomes, true))
        .as("succeeded")
        .isGreaterThan(outcomes.size() / 3);
    assertThat(outcomes).as("some statements fail").contains(false);
  }

  /** The same table in both databases. */
  private record Tables(
      TestingStatements weir, Connection duck, String name, List<ColumnKind> kinds) {
    void create() throws Exception {
      String sql =
          "CREATE TABLE "
              + name
              + " (id INTEGER PRIMARY KEY"
              + each(i -> ", c" + i + " " + kinds.get(i).type())
              + ")";
      weir.run(sql);
      execute(duck, sql, List.of());
    }

    private String each(IntFunction<String> text) {
      return IntStream.range(0, kinds.size()).mapToObj(text).collect(Collectors.joining());
    }

    /** Returns whether the statement succeeded. */
    boolean insert(Random random) throws Exception {
      List<@Nullable Object> parameters = new ArrayList<>();
      String sql = statement(random, parameters);
      String description =
          sql + " with " + parameters + " into " + kinds.stream().map(ColumnKind::type).toList();
      String duckFailure = null;
      try {
        execute(duck, sql, parameters);
      } catch (SQLException failure) {
        duckFailure = failure.getMessage();
      }
      WeirException weirFailure = null;
      try {
        weir.run(sql, parameters.toArray());
      } catch (WeirException failure) {
        assertThat(failure.code()).as(description).isNotEqualTo(ErrorCode.INTERNAL);
        weirFailure = failure;
      }
      assertThat(weirFailure == null)
          .as("%s%nWeir: %s%nDuckDB: %s", description, weirFailure, duckFailure)
          .isEqualTo(duckFailure == null);
      String select = "SELECT CAST(t AS VARCHAR) FROM " + name + " AS t ORDER BY id";
      assertThat(weir.rows(select)).as(description).isEqualTo(rows(duck, select));
      return weirFailure == null;
    }

    private String statement(Random random, List<@Nullable Object> parameters) {
      String conflict = pick(random, CONFLICT_CLAUSES);
      List<Integer> columns = new ArrayList<>(IntStream.range(0, kinds.size()).boxed().toList());
      Collections.shuffle(columns, random);
      List<Integer> given =
          random.nextBoolean() ? columns : columns.subList(0, 1 + random.nextInt(columns.size()));
      List<String> rows = new ArrayList<>();
      // Weir rejects duplicate keys in the input, so the keys are distinct.
      for (int id :
          random
              .ints(0, conflict.isEmpty() ? 400 : 8)
              .distinct()
              .limit(1 + random.nextInt(4))
              .toArray()) {
        StringBuilder row = new StringBuilder(random.nextBoolean() ? "(" + id : "('" + id + "'");
        given.forEach(
            column -> row.append(", ").append(value(random, kinds.get(column), parameters)));
        rows.add(row + ")");
      }
      String values = "VALUES " + String.join(", ", rows);
      int changed = given.getFirst();
      return (conflict.equals("REPLACE") ? "INSERT OR REPLACE INTO " : "INSERT INTO ")
          + name
          + given.stream()
              .map(column -> ", c" + column)
              .collect(Collectors.joining("", " (id", ") "))
          + (random.nextInt(8) == 0 ? "(" + values + ")" : values)
          + switch (conflict) {
            case "NOTHING" -> " ON CONFLICT DO NOTHING";
            case "UPDATE" -> " ON CONFLICT DO UPDATE SET c" + changed + " = excluded.c" + changed;
            case "SET" ->
                " ON CONFLICT DO UPDATE SET c"
                    + changed
                    + " = "
                    + assigned(random, kinds.get(changed));
            default -> "";
          };
    }

    /** Returns a literal for an assignment, where DuckDB accepts no subquery. */
    private static String assigned(Random random, ColumnKind kind) {
      return pick(
          random, kind.literals().stream().filter(each -> !each.contains("SELECT")).toList());
    }
  }

  private static String value(Random random, ColumnKind kind, List<@Nullable Object> parameters) {
    int choice = random.nextInt(50);
    if (choice < 12) {
      parameters.add(choice == 0 ? null : pick(random, kind.parameters()));
      return "?";
    }
    return choice < 15 ? "NULL" : pick(random, choice == 15 ? MISFITS : kind.literals());
  }

  private static <T> T pick(Random random, List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  private static void execute(Connection duck, String sql, List<@Nullable Object> parameters)
      throws SQLException {
    try (PreparedStatement statement = duck.prepareStatement(sql)) {
      ParameterBinding.bind(statement, parameters);
      statement.execute();
    }
  }

  private static List<String> rows(Connection duck, String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = duck.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      while (result.next()) {
        rows.add(result.getString(1));
      }
    }
    return rows;
  }
}
