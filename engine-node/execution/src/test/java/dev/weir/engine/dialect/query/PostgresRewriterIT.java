package dev.weir.engine.dialect.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.BundledResources;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.function.FunctionLibrary;
import dev.weir.engine.dialect.AssignedConstants;
import dev.weir.engine.dialect.Assignments;
import dev.weir.engine.dialect.StatementTranslator;
import dev.weir.engine.dialect.WrittenCommand;
import dev.weir.engine.dialect.query.TestingEngines.Result;
import dev.weir.engine.execution.parameter.ParameterTypes;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares rewritten queries on DuckDB with the originals on PostgreSQL. */
class PostgresRewriterIT {
  private static TestingEngines engines;

  @BeforeAll
  static void start() throws SQLException {
    engines = new TestingEngines();
  }

  @AfterAll
  static void stop() throws SQLException {
    engines.close();
  }

  @Test
  void shouldGivePostgresValuesNamesAndTypes() {
    List<String> differences = new ArrayList<>();
    for (String line : BundledResources.text(getClass(), "cases.sql").lines().toList()) {
      String mode =
          line.matches("(FAILS|REFUSED|UNTYPED|WARNS) .*")
              ? line.substring(0, line.indexOf(' '))
              : "";
      String text = line.substring(mode.length()).strip();
      if (text.isEmpty() || text.startsWith("--")) {
        continue;
      }
      String sql =
          text.matches("(SELECT|WITH|VALUES) .*")
              ? text
              : "SELECT " + text + " FROM t ORDER BY t.id";
      Result expected = engines.onPostgres(sql);
      Result actual = engines.onWeir(sql);
      if (actual.error() == null && engines.warnings().isEmpty() == mode.equals("WARNS")) {
        report(sql, List.of("warnings: " + engines.warnings()), differences);
      }
      if (mode.equals("WARNS")) {
        report(sql, Stream.ofNullable(actual.error()).toList(), differences);
      } else if (mode.isEmpty() || mode.equals("UNTYPED")) {
        report(sql, actual.differences(expected, mode.isEmpty()), differences);
      } else if (actual.error() == null || (expected.error() == null) == mode.equals("FAILS")) {
        report(sql, List.of(actual + "; PostgreSQL: " + expected), differences);
      }
    }

    assertThat(String.join("", differences)).isEmpty();
  }

  @Test
  void shouldAgreeOnGeneratedQueries() {
    compare(1, 30);
  }

  @Test
  @Tag("long")
  void shouldAgreeOnManyGeneratedQueries() {
    compare(Long.getLong("weir.seed", 2), 250);
  }

  @Test
  void shouldLeavePredicatesAndPlainArithmeticToTheOptimizer() throws SQLException {
    String sql =
        engines.prepare(
            "SELECT sum(price * (1 - price)), sum(qty / step) FROM t"
                + " WHERE id = ANY (ARRAY[1, 2]) AND day1 < DATE '2025-01-01' AND label LIKE 'a%'");

    assertThat(sql).contains("id IN (1, 2)", "day1 < CAST('2025-01-01' AS", "~~ 'a%'");
    try (Statement statement = engines.duck().createStatement();
        ResultSet plan = statement.executeQuery("EXPLAIN (FORMAT JSON) " + sql)) {
      plan.next();
      assertThat(plan.getString(2)).doesNotContain("invoke", "min(", "max(");
    }
  }

  @Test
  void shouldCheckAListOfLargeNumbersOnceAndLeaveItToTheOptimizer() throws SQLException {
    String list = "\"label\" IN ('12e4567', '" + "9".repeat(77) + "')";
    String sql = engines.prepare("SELECT id FROM t WHERE " + list);

    assertThat(sql).contains(list).containsOnlyOnce("pg_op_");
    assertThat(explain(sql)).isEqualTo(explain("SELECT id FROM t WHERE " + list));
  }

  @Test
  void shouldCheckOnlySumsOfDoublesForOverflow() throws SQLException {
    String sql = "SELECT sum(%1$s * step * qty), avg(%1$s * step * qty) FROM t";

    assertThat(explain(engines.prepare(sql.formatted("price")))).doesNotContain("max(");
    assertThat(explain(engines.prepare(sql.formatted("score")))).contains("max(");
  }

  @Test
  void shouldPrefixTheParametersOfLambdas() {
    Pattern unprefixed = Pattern.compile("(lambda|\\bFOR) (_\\w+, )*[a-zA-Z]\\w*(,|:| IN\\b)");

    for (String file : FunctionLibrary.FILES) {
      assertThat(BundledResources.text(FunctionLibrary.class, file).lines())
          .filteredOn(line -> !line.startsWith("--"))
          .noneMatch(unprefixed.asPredicate());
    }
  }

  @Test
  void shouldPlanComparisonsOfOtherTypesThanRealAsDuckDbDoes() throws SQLException {
    String sql =
        "SELECT a.id FROM t a, t b WHERE a.id = b.qty AND a.label = b.code AND a.views = 33554433";

    assertThat(explain(engines.prepare(sql))).contains("HASH_JOIN").isEqualTo(explain(sql));
    assertThat(explain(engines.prepare("SELECT id FROM t WHERE qty IN (SELECT i FROM gauges)")))
        .contains("HASH_JOIN", "SEMI");
    String parameters =
        engines.prepare(
            "SELECT 1 FROM gauges WHERE r IN ($1, n) OR r BETWEEN $2 AND n OR r IN (SELECT unnest($3))");
    assertThat(ParameterTypes.find(engines.duck(), parameters, Map.of()))
        .containsExactly("FLOAT", "FLOAT", "FLOAT[]");
  }

  @Test
  void shouldInferParametersAsWithoutTheConversionOfReals() throws SQLException {
    List<String> differences = new ArrayList<>();
    for (String condition :
        List.of(
            "qty = coalesce($1, qty) AND day1 = $2",
            "day1 >= coalesce($1, day2) AND qty = $2",
            "qty = (SELECT max(i) FROM gauges WHERE n = $1) AND day1 = $2",
            "id IN (SELECT id FROM gauges WHERE n = $1 LIMIT $2) AND day1 = $3",
            "id = ANY ($1) AND qty = ANY ($2::int[]) AND $3 = ANY (tags)",
            "id IN (SELECT id FROM gauges WHERE i = ANY ($1))",
            "id IN (SELECT * FROM unnest($1::int[]))",
            "qty > step + $1 AND day1 = $2",
            "qty = -$1",
            "qty = nullif($1, 0)",
            "qty = greatest($1, step)",
            "qty = CASE WHEN paid THEN $1 ELSE $2 END",
            "qty = coalesce($1, $2)",
            "qty = (SELECT $1)",
            "id IN (VALUES ($1), ($2))",
            "seen > now() - $1",
            "(id, day1) IN (($1, $2), (qty, day2))")) {
      String sql = engines.prepare("SELECT 1 FROM t WHERE " + condition);
      List<String> expected = inferParameters(sql.replace("pg_op_widen", ""));
      List<String> actual = inferParameters(sql);
      if (!actual.equals(expected)) {
        differences.add(sql + ": " + actual + " instead of " + expected);
      }
    }

    assertThat(differences).isEmpty();
  }

  private static List<String> inferParameters(String sql) throws SQLException {
    return ParameterTypes.find(engines.duck(), sql, Map.of());
  }

  private static String explain(String sql) throws SQLException {
    try (Statement statement = engines.duck().createStatement();
        ResultSet plan = statement.executeQuery("EXPLAIN (FORMAT JSON) " + sql)) {
      plan.next();
      return plan.getString(2);
    }
  }

  @Test
  void shouldPrepareOnlySumsOfComputedDifferencesForIntervals() throws SQLException {
    assertThat(engines.prepare("SELECT sum(price), max(qty - step) FROM t WHERE qty - step > 0"))
        .doesNotContain("pg_op_total");
    assertThat(
            engines.prepare("SELECT avg(price) FROM t WHERE day1 < current_date - INTERVAL 90 DAY"))
        .doesNotContain("pg_op_total", "pg_op_subtract");
  }

  @Test
  void shouldBindNestedOperatorsInLinearTime() {
    String sql =
        "SELECT "
            + "(".repeat(40)
            + "qty"
            + " * step / step + id)".repeat(40)
            + " FROM t ORDER BY id";

    assertThat(engines.onWeir(sql)).isEqualTo(engines.onPostgres(sql));
  }

  @Test
  void shouldBindAFormulaOfDoublesInLinearTime() throws SQLException {
    String formula = "sin(sqrt(2 + ".repeat(20) + "score / 999" + ") * 1.5)".repeat(20);
    String sql = "SELECT " + formula + " FROM t ORDER BY id";
    String parameters = "SELECT score::float8" + " * $1 / $1 + $1".repeat(20) + " FROM t";

    assertThat(engines.onWeir(sql).differences(engines.onPostgres(sql), true)).isEmpty();
    assertThat(inferParameters(engines.prepare(parameters))).containsExactly("DOUBLE");
  }

  @Test
  void shouldRefuseARewriteThatGrowsExponentially() {
    String sql = "SELECT " + "(SELECT avg(".repeat(20) + "qty" + ") FROM t)".repeat(20);

    assertThatThrownBy(() -> engines.rewriter().rewriteQuery(sql))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining("nested too deeply");
  }

  @Test
  void shouldRefuseARewriteThatRepeatsLongOperands() {
    String rows =
        "SELECT ('" + "a".repeat(100_000) + "', 1) IN (" + "('b', 1), ".repeat(500) + "('b', 1))";
    String stars = "SELECT *, *, *, *, * FROM t a JOIN t b USING (id)";

    assertThatThrownBy(() -> engines.rewriter().rewriteQuery(rows))
        .hasMessageContaining("too large");
    assertThatThrownBy(() -> engines.rewriter().rewriteQuery(stars)).hasMessageContaining("stars");
  }

  @Test
  void shouldBindNestedConcatenationsInLinearTime() {
    String sql =
        "SELECT " + "concat(id > 1, ".repeat(20) + "label" + ")".repeat(20) + " FROM t ORDER BY id";

    assertThat(engines.onWeir(sql)).isEqualTo(engines.onPostgres(sql));
  }

  @Test
  void shouldInferParametersAsPostgresDoes() throws SQLException {
    String sql =
        engines.prepare("SELECT qty / $1, $2::numeric FROM t WHERE id = $3 AND label LIKE $4");

    assertThat(ParameterTypes.find(engines.duck(), sql, Map.of()))
        .containsExactly("INTEGER", "DECIMAL(38,18)", "INTEGER", "VARCHAR");
    String calls =
        engines.prepare("SELECT date_bin($1, seen, $2), string_agg(label, $3) FROM t GROUP BY 1");
    assertThat(ParameterTypes.find(engines.duck(), calls, Map.of()))
        .containsExactly("INTERVAL", "TIMESTAMP", "VARCHAR");
    String documents =
        engines.prepare(
            "SELECT 1 FROM items, t WHERE doc @> $1 AND doc ? $2 AND tags @> $3 AND doc -> 'n' = $4");
    assertThat(ParameterTypes.find(engines.duck(), documents, Map.of()))
        .containsExactly("JSON", "VARCHAR", "VARCHAR[]", "VARCHAR");
  }

  @Test
  void shouldRefuseAnOverflowWithAParameterThatHasNoCast() throws SQLException {
    for (String operator : List.of("+", "*")) {
      String sql = "SELECT isinf(x " + operator + " $1) FROM (VALUES ('1e308'::float8)) v(x)";
      try (PreparedStatement statement = engines.duck().prepareStatement(engines.prepare(sql))) {
        statement.setDouble(1, Double.POSITIVE_INFINITY);
        try (ResultSet row = statement.executeQuery()) {
          assertThat(row.next() && row.getBoolean(1)).as(sql).isTrue();
        }
        statement.setDouble(1, 1e308);
        assertThatThrownBy(statement::executeQuery, sql).hasMessageContaining("overflow");
      }
    }
  }

  @Test
  void shouldNotComputeTheAggregateThatTypesStringAgg() throws SQLException {
    for (String window : List.of("", "OVER (ORDER BY id)")) {
      String sql = engines.prepare("SELECT string_agg(label, ',') " + window + " AS s FROM t");
      try (Statement statement = engines.duck().createStatement();
          ResultSet plan = statement.executeQuery("EXPLAIN (FORMAT JSON) " + sql)) {
        assertThat(plan.next()).isTrue();
        assertThat(plan.getString(2)).contains("string_agg(").doesNotContain("min(");
      }
    }
  }

  @Test
  void shouldInferParametersInConvertedExpressions() throws SQLException {
    for (String sql :
        List.of(
            "SELECT string_agg(coalesce(label, $1), ',') FROM t",
            "SELECT date_trunc($1, seen) AS d FROM t GROUP BY d UNION SELECT seen FROM t")) {
      assertThat(ParameterTypes.find(engines.duck(), engines.prepare(sql), Map.of()))
          .as(sql)
          .containsExactly("VARCHAR");
    }
  }

  @Test
  void shouldRewriteThePartsOfCommands() {
    PostgresRewriter rewriter = engines.rewriter();

    assertThat(rewriter.rewriteExpression("7 / 2 -- half")).isEqualTo("((7 // 2))");
    assertThat(rewriter.rewriteSource("VALUES (7 / 2, DEFAULT), ($1, 'It''s')"))
        .isEqualTo("VALUES ((7 // 2), DEFAULT), ($1, 'It''s')");
    assertThat(rewriter.rewriteQuery("EXPLAIN ANALYZE select 1"))
        .isEqualTo("EXPLAIN ANALYZE SELECT 1 AS \"?column?\"");
    assertThat(rewriter.rewriteQuery("SELECT FROM FROM")).isEqualTo("SELECT FROM FROM");
    assertThat(List.of("numeric", "float[]", "FLOAT(24)", "numeric(5, 2)", "real"))
        .map(PostgresRewriter::rewriteType)
        .containsExactly("DECIMAL(38,18)", "DOUBLE[]", "FLOAT", "numeric(5, 2)", "real");
    assertThat(PostgresRewriter.rewriteType("\"numeric\"")).isEqualTo("DECIMAL(38,18)");
  }

  @Test
  void shouldRefuseADefinitionWhoseUsersWouldMissAWarning() {
    StatementTranslator translator = new StatementTranslator(engines.rewriter());
    String query = "SELECT scale(share) FROM items";

    for (String sql :
        List.of(
            "CREATE VIEW v AS " + query,
            "CREATE VIEW v AS SELECT a FROM (SELECT 1 AS a, 2 AS a) q",
            "CREATE DYNAMIC TABLE d TARGET_LAG = '1 day' AS " + query,
            "CREATE FUNCTION f(x) AS scale(x)",
            "CREATE TABLE c (n numeric CHECK (scale(n) < 3))",
            "ALTER TABLE c ALTER n SET DEFAULT scale(1.0 / 4)")) {
      assertThatThrownBy(() -> translator.translate(sql), sql).hasMessageContaining("no warning");
    }
    for (String sql :
        List.of(
            "CREATE TABLE c AS " + query,
            "INSERT INTO c " + query,
            "EXPLAIN " + query,
            "CREATE TABLE c (a char(3) DEFAULT 'abc')")) {
      assertThat(translator.translate(sql).warnings()).as(sql).hasSize(1);
    }
  }

  @Test
  void shouldCastFloatsThatAreAssignedToDecimals() {
    Assignments.Catalog catalog =
        new Assignments.Catalog() {
          @Override
          public List<ResultColumn> listColumns(List<String> table) {
            assertThat(table).containsExactly("items");
            return List.of(new ResultColumn("share", "DECIMAL(38,18)", true));
          }

          @Override
          public List<ResultColumn> describeSource() {
            return describe("SELECT score FROM t");
          }

          @Override
          public List<ResultColumn> describe(String query) {
            return List.of(new ResultColumn("score", "DOUBLE", true));
          }
        };
    String exact = "INSERT INTO items VALUES (-1.5), (1e-7), ('1.5'::numeric), ($1::NUMERIC(9, 2))";
    UnaryOperator<String> cast =
        sql ->
            Assignments.cast(
                    WrittenCommand.parse(sql), catalog, new AssignedConstants(List.of(), _ -> {}))
                .text();

    assertThat(cast.apply(exact)).isEqualTo(exact);
    assertThat(cast.apply("UPDATE items SET share = score * 3")).contains("(score * 3)::numeric");
    assertThat(cast.apply("INSERT INTO items SELECT score FROM t"))
        .contains("SELECT c0::numeric FROM (SELECT score");
  }

  /** Skips a query that PostgreSQL fails on, because the engines evaluate in different orders. */
  private static void compare(long seed, int count) {
    RandomQueries queries = new RandomQueries(seed);
    List<String> differences = new ArrayList<>();
    int compared = 0;
    for (int i = 0; i < count; i++) {
      String sql = queries.next();
      Result expected = engines.onPostgres(sql);
      if (expected.error() == null) {
        compared++;
        report(sql, engines.onWeir(sql).differences(expected, true), differences);
      }
    }

    assertThat(String.join("", differences)).as("seed " + seed).isEmpty();
    assertThat(compared).isGreaterThan(count * 3 / 4);
  }

  private static void report(String sql, List<String> found, List<String> differences) {
    if (!found.isEmpty()) {
      differences.add("\n" + sql + "\n  " + String.join("\n  ", found));
    }
  }
}
