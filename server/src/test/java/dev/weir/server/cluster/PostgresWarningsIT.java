package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingPostgresGateway.run;
import static dev.weir.server.testing.TestingQueryRunner.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.SqlDialect;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the warnings about values that can differ from PostgreSQL's. */
@Timeout(120)
class PostgresWarningsIT {
  @TempDir static Path folder;
  private static TestingPostgresGateway gateway;
  private static TestingCluster cluster;
  private static Connection postgres;
  private static Connection weir;

  @BeforeAll
  static void start() throws Exception {
    gateway = new TestingPostgresGateway(folder);
    cluster = gateway.cluster();
    postgres = gateway.connect("postgres", "admin");
    weir = gateway.connect("weir", "admin");
  }

  @AfterAll
  static void stop() throws Exception {
    postgres.close();
    weir.close();
    gateway.close();
  }

  @Test
  void shouldWarnOnlyWhereAValueCanDifferFromPostgres() throws SQLException {
    run(weir, "CREATE TABLE shirts (fit ENUM('s', 'm'), doc JSONB, p DECIMAL(38, 18))");
    run(weir, "CREATE TABLE coats (fit VARCHAR)");

    assertThat(warning("SELECT 1 FROM shirts WHERE fit = 'x'")).contains("not one of its labels");
    assertThat(warning("DELETE FROM shirts WHERE fit NOT IN ('s', 'x')")).contains("its labels");
    assertThat(warning("SELECT 1 FROM shirts s, coats c WHERE s.fit <> 'x'"))
        .contains("its labels");
    assertThat(warning("SELECT 1 FROM shirts s, coats c WHERE s.fit = 's' AND c.fit = 'x'"))
        .isEmpty();
    assertThat(warning("SELECT doc -> 0 FROM shirts")).contains("doc::jsonb");
    assertThat(warning("SELECT doc ->> -1 FROM shirts")).contains("doc::jsonb");
    assertThat(warning("SELECT doc::jsonb -> 0, doc -> 1, doc -> '0' FROM shirts")).isEmpty();
    assertThat(warning("SELECT scale(p) FROM shirts")).contains("min_scale");
    assertThat(warning("CREATE TABLE scales AS SELECT scale(p) FROM shirts")).contains("min_scale");
    assertThat(warning("SELECT scale(relnatts::numeric) FROM pg_class")).contains("min_scale");
    assertThat(warning("SELECT upper(relname) AS date, NULL::numeric FROM pg_class")).isEmpty();
  }

  @Test
  void shouldWarnOfUnknownLabelsInParametersAndRenamedColumns() throws SQLException {
    run(weir, "CREATE TABLE hats (id INT, fit ENUM('s', 'm', 'a\"b'), doc JSONB)");
    run(postgres, "CREATE VIEW caps AS SELECT fit AS cut, doc AS body FROM hats");

    for (String sql :
        List.of(
            "SELECT 1 FROM hats WHERE fit = ?",
            "SELECT 1 FROM hats WHERE coalesce(fit, 's') IN ('m', ?)",
            "SELECT nullif(cut, ?) FROM caps",
            "SELECT coalesce(" + "cut, ".repeat(40) + "cut) = ? FROM caps",
            "SELECT ? IN (SELECT fit FROM hats)",
            "DELETE FROM hats WHERE fit <> ?")) {
      assertThat(warning(sql, "x")).as(sql).contains("its labels");
      assertThat(warning(sql, "s")).as(sql).isEmpty();
    }
    String any = "SELECT 1 FROM hats WHERE fit = ANY (?)";
    assertThat(warning(any, new String[] {"s", "x"})).contains("its labels");
    assertThat(warning(any, new String[] {"s", "a\"b", null})).isEmpty();
    assertThat(warning("SELECT 1 FROM caps WHERE cut = 'x'")).contains("its labels");
    assertThat(warning("SELECT 1 FROM hats WHERE fit::text = ?", "x")).isEmpty();
    for (String q : List.of("upper(fit) AS fit FROM hats", "fit FROM hats UNION SELECT user")) {
      assertThat(warning("SELECT 1 FROM (SELECT " + q + ") q WHERE fit = ?", "S")).isEmpty();
    }
    assertThat(warning("SELECT max(cut) > ? FROM caps", "s")).contains("string order");
    assertThat(warning("SELECT 1 FROM hats a, hats b WHERE a.doc = b.doc")).contains("as text");
    assertThat(warning("SELECT 1 FROM caps ORDER BY body")).contains("as text");
    String wide = "1 FROM (SELECT coalesce(" + "fit, ".repeat(250) + "fit) AS f FROM hats)";
    assertThat(warning(weir, "SELECT " + "f = 's', ".repeat(250) + wide)).contains("too complex");
  }

  @Test
  void shouldWarnWhereARealIsComparedInSinglePrecision() throws SQLException {
    run(weir, "CREATE TABLE reals (id INT, v REAL)");
    run(weir, "CREATE TABLE exacts (id INT, v DECIMAL(9, 2))");

    assertThat(warning("SELECT 1 FROM reals JOIN exacts USING (v)")).contains("single precision");
    assertThat(warning("SELECT 1 FROM reals NATURAL JOIN exacts")).contains("single precision");
    assertThat(warning("SELECT 1 FROM (SELECT v AS id FROM reals) r JOIN exacts USING (id)"))
        .contains("single precision");
    assertThat(warning("SELECT r.v AS id FROM reals r JOIN exacts USING (id)")).isEmpty();
    String sql = "SELECT 1 FROM reals WHERE v > ?";
    assertThat(warning(sql, new BigDecimal("0.1"))).contains("single precision");
    assertThat(warning(sql, new BigDecimal("0.5"))).isEmpty();
    assertThat(warning(sql, 0.1f)).isEmpty();
    run(postgres, "CREATE FUNCTION exceeds(a, b) AS a > b");
    run(postgres, "CREATE FUNCTION lesser(a) AS TABLE SELECT id FROM exacts WHERE v < a");
    assertThat(warning("SELECT exceeds(v, 0.1) FROM reals")).contains("REAL argument");
    assertThat(warning("SELECT * FROM lesser(0.1::real)")).contains("REAL argument");
    assertThat(warning("SELECT exceeds(?, 0.1)", 0.1f)).contains("REAL argument");
    assertThat(warning("SELECT exceeds(v::float8, id) FROM reals")).isEmpty();
  }

  @Test
  void shouldWarnOnlyIfAProductIsRounded() throws SQLException {
    run(postgres, "CREATE TABLE trades (id int, price numeric, rate numeric(12, 10))");
    run(
        postgres,
        "INSERT INTO trades VALUES (1, 2.5, 0.1234567891), (2, 1.1234567891, 0.1234567891)");
    run(postgres, "CREATE VIEW worth AS SELECT id, price * rate AS v FROM trades");
    run(postgres, "CREATE FUNCTION times(a, b) AS a * b");
    run(postgres, "CREATE TABLE totals (v numeric)");

    for (String sql :
        List.of(
            "SELECT price * rate FROM trades WHERE id = %d",
            "SELECT sum(price * rate) / 2 FROM trades WHERE id = %d",
            "SELECT price::numeric(38, 20) * rate FROM trades WHERE id = %d",
            "SELECT times(price, rate) FROM trades WHERE id = %d",
            "SELECT v FROM worth WHERE id = %d",
            "INSERT INTO totals SELECT v FROM worth WHERE id = %d",
            "CREATE OR REPLACE TABLE copied AS SELECT v FROM worth WHERE id = %d",
            "MERGE INTO totals USING (SELECT * FROM trades WHERE id = %d) t ON false WHEN NOT MATCHED THEN INSERT VALUES (price * rate)",
            "UPDATE trades SET id = id WHERE id = %d RETURNING price * rate")) {
      // The second query could be served from the result cache.
      for (int i = 0; i < 2; i++) {
        assertThat(warning(sql.formatted(2))).as(sql).contains("product was rounded");
        assertThat(warning(sql.formatted(1))).as(sql).isEmpty();
      }
    }
    assertThat(warning("SELECT price * rate FROM trades WHERE id = ?", 2)).contains("was rounded");
    assertThat(warning(weir, "FROM worth")).contains("product was rounded");
    assertThat(warning("SELECT 0.1234567891 * 0.1234567891")).contains("product was rounded");
    run(postgres, "CREATE TABLE thirds AS SELECT price / 3 AS third FROM trades");
    assertThat(warning("SELECT third * 0.85 FROM thirds")).isEmpty();
    assertThat(warning("SELECT price / 3 * rate FROM trades")).isEmpty();
    assertThat(warning("SELECT 0.2 * avg(price / 7), 1.96 * stddev(rate) FROM trades")).isEmpty();
  }

  @Test
  void shouldReportTheCodeOfEachWarning() throws Exception {
    String sql = "SELECT scale(i * 0.1234567891 * 0.1234567891) FROM generate_series(1, 1) i";
    QueryRequest request =
        QueryRequest.of(ADMIN, sql, Origin.POSTGRES).withDialect(SqlDialect.POSTGRESQL);

    assertThat(cluster.sql().run(request).status().warningCodes())
        .containsExactly("SEMANTIC_DIFFERENCE", "ROUNDED_VALUE");
  }

  @Test
  void shouldWarnOnlyIfAConversionToNumericIsRounded() throws SQLException {
    run(postgres, "CREATE TABLE doses (id int, d float8, w numeric(38, 20), s text, j jsonb)");
    run(
        postgres,
        """
        INSERT INTO doses VALUES (1, 1e-18, 0.5, '0.50000000000000000000', '{"a": 25e-18}'),
          (2, 1e-19, 0.12345678901234567891, '1E-400', '{"a": 1e-30}')""");
    run(postgres, "CREATE VIEW converted AS SELECT id, d::numeric AS n FROM doses");
    run(postgres, "CREATE TABLE amounts (n numeric, p numeric(9, 2), a numeric[])");

    for (String sql :
        List.of(
            "SELECT d::numeric FROM doses WHERE id = %d",
            "SELECT d::float8::numeric FROM doses WHERE id = %d",
            "SELECT sum(w::numeric) FROM doses WHERE id = %d",
            "SELECT s::numeric FROM doses WHERE id = %d",
            "SELECT (j -> 'a')::numeric FROM doses WHERE id = %d",
            "SELECT array_agg(w)::numeric[] FROM doses WHERE id = %d",
            "SELECT n FROM converted WHERE id = %d",
            "INSERT INTO amounts (n) SELECT w FROM doses WHERE id = %d",
            "INSERT INTO amounts (n) SELECT d FROM doses WHERE id = %d",
            "UPDATE amounts SET n = w FROM doses WHERE id = %d",
            "UPDATE amounts SET a = ARRAY[w] FROM doses WHERE id = %d",
            "INSERT INTO amounts (a) SELECT ARRAY[w] FROM doses WHERE id = %d",
            "INSERT INTO amounts (a) SELECT ARRAY[d] FROM doses WHERE id = %d",
            "INSERT INTO amounts (n) VALUES (0.5), ((SELECT d FROM doses WHERE id = %d))")) {
      // The second query could be served from the result cache.
      for (int i = 0; i < 2; i++) {
        assertThat(warning(sql.formatted(2))).as(sql).contains("converted to numeric");
        assertThat(warning(sql.formatted(1))).as(sql).isEmpty();
      }
    }
    for (String sql :
        List.of(
            "INSERT INTO amounts VALUES (1, 1), (%s, 1)",
            "INSERT INTO amounts (n) VALUES ('%s')",
            "INSERT INTO amounts (n) VALUES ('%s'::numeric)",
            "INSERT INTO amounts (n) VALUES (('%s'::numeric))",
            "INSERT INTO amounts (n) VALUES (CAST(%s AS decimal))",
            "CREATE OR REPLACE TABLE shares (n numeric DEFAULT %s)",
            "ALTER TABLE shares ALTER n SET DEFAULT %s",
            "INSERT INTO amounts (n) SELECT %s",
            "UPDATE amounts SET n = %s",
            "UPDATE amounts SET a = ARRAY[1, %s]",
            "UPDATE amounts SET a = '{%s}'")) {
      for (String number : List.of("-0.3333333333333333333333333333", "1e-50")) {
        assertThat(warning(sql.formatted(number))).as(sql).contains("converted to numeric");
      }
      assertThat(warning(sql.formatted("0.3333333333333333330000"))).as(sql).isEmpty();
    }
    for (String sql : List.of("INSERT INTO amounts (n) VALUES (?)", "SELECT ?::numeric")) {
      assertThat(warning(sql, new BigDecimal("1e-19"))).as(sql).contains("converted to numeric");
      assertThat(warning(sql, 1e-19)).as(sql).contains("converted to numeric");
      assertThat(warning(sql, 0.1)).as(sql).isEmpty();
    }
    assertThat(warning("SELECT round(?::numeric, 18)", new BigDecimal("1e-19"))).isEmpty();
    for (String sql :
        List.of("SELECT round(?::numeric, 2)", "SELECT ?::numeric::numeric(38, 25)")) {
      assertThat(warning(sql, new BigDecimal("0.1249999999999999999999")))
          .as(sql)
          .contains("converted to numeric");
      assertThat(warning(sql, new BigDecimal("0.125"))).as(sql).isEmpty();
    }
    assertThat(warning("SELECT round(?::numeric, 2)", new BigDecimal("1e-19"))).isEmpty();
    warning("CREATE TABLE grids (n numeric[][])");
    assertThat(warning("INSERT INTO grids VALUES (ARRAY[ARRAY[1e-30::float8]])"))
        .contains("converted to numeric");
    assertThat(warning("INSERT INTO grids VALUES (ARRAY[ARRAY[?, 2]])", 1.5)).isEmpty();
    assertThat(warning("SELECT round('0.4999999999999999999'::text::numeric)"))
        .contains("converted to numeric");
    for (String sql :
        List.of(
            "SELECT round(d::numeric, 2), trunc(w::numeric, 4), round(s::numeric, 18) FROM doses",
            "SELECT cardinality(array_agg(i / 4.0::float8)::numeric[]) FROM generate_series(1, 200000) i",
            "SELECT round(max(d)::numeric, 18), sum(id)::numeric FROM doses GROUP BY s",
            "SELECT w::numeric(38, 18), d::numeric(9, 2), (d + 1)::numeric FROM doses",
            "INSERT INTO amounts VALUES (1e-19::numeric(38, 18), 1e-19)")) {
      assertThat(warning(sql)).as(sql).isEmpty();
    }
    assertThat(warning(weir, "INSERT INTO amounts (n) SELECT w FROM doses")).isEmpty();
  }

  @Test
  void shouldCheckTheValuesOfAMergedInsert() throws SQLException {
    run(postgres, "CREATE TABLE samples (n numeric, r real)");
    BigDecimal third = new BigDecimal("0.3333333333333333333333333333");

    assertThat(insertAll("n", BigDecimal.ONE, 0.5, 1234567.1)).isEmpty();
    assertThat(insertAll("n", third, third)).contains("converted to numeric");
    assertThat(insertAll("n", BigDecimal.ONE, third)).contains("converted to numeric");
    assertThat(insertAll("n", 1e-30, 1e-31)).contains("converted to numeric");
    assertThat(insertAll("r", 0.5, 1e-30, 0.0)).isEmpty();
    assertThatThrownBy(() -> insertAll("r", 0.5, 1e-50)).hasMessageContaining("out of range");
    assertThatThrownBy(() -> insertAll("r", 1e-51, 1e-50)).hasMessageContaining("out of range");
    assertThat(run(postgres, "SELECT count(r), max(n)::text FROM samples")).endsWith("3|1234567.1");
  }

  @Test
  void shouldRefuseAViewWhoseReadersWouldMissAWarning() {
    assertThatThrownBy(
            () ->
                run(postgres, "CREATE VIEW scales AS SELECT scale(i / 4.0) FROM (SELECT 1 AS i) t"))
        .hasMessageContainingAll("would get no warning", "min_scale");
  }

  private static String insertAll(String column, Object... values) throws SQLException {
    try (PreparedStatement insert =
        postgres.prepareStatement("INSERT INTO samples (" + column + ") VALUES (?)")) {
      for (Object value : values) {
        insert.setObject(1, value);
        insert.addBatch();
      }
      insert.executeBatch();
      return insert.getWarnings() == null ? "" : insert.getWarnings().getMessage();
    }
  }

  @Test
  void shouldWarnIfATableDefinitionRoundsAValue() throws SQLException {
    run(
        postgres,
        "CREATE TABLE loans (a numeric(12, 10) CHECK (a * a > 0), v numeric DEFAULT 0.1234567891 * 0.1234567891, d float8, w numeric(38, 20), e float8)");

    assertThat(warning("INSERT INTO loans VALUES (0.5, 1, 1e-30, 1e-20, 1234567.1)")).isEmpty();
    assertThat(warning("INSERT INTO loans (a) VALUES (0.5)")).contains("product was rounded");
    assertThat(warning("INSERT INTO loans VALUES (0.1234567891, 1)")).contains("product was");
    assertThat(warning("ALTER TABLE loans ALTER d TYPE numeric")).contains("converted to numeric");
    assertThat(warning("ALTER TABLE loans ALTER w TYPE numeric")).contains("converted to numeric");
    assertThat(warning("ALTER TABLE loans ALTER e TYPE numeric")).isEmpty();
    assertThat(run(postgres, "SELECT max(e)::text FROM loans")).endsWith(": 1234567.1");
    assertThat(warning("ALTER TABLE loans ADD x numeric DEFAULT 0.1234567891 * 0.1234567891"))
        .contains("product was rounded");
    assertThat(warning("ALTER TABLE loans ADD CHECK (a * a < 1)")).contains("product was rounded");
    assertThat(warning("ALTER TABLE loans ADD CHECK (a * 2 < 2)")).isEmpty();
  }

  @Test
  void shouldConvertAComputedDefaultAndWarnWhenItIsDefined() throws SQLException {
    String create = "CREATE OR REPLACE TABLE fees (id int, n numeric DEFAULT %s)";

    for (String value : List.of("0.1234567891 * 0.1234567891", "1e-20 + 1", "exp(-50)")) {
      assertThat(warning(create.formatted(value))).as(value).contains("was rounded");
      assertThat(warning("ALTER TABLE fees ALTER n SET DEFAULT " + value)).contains("was rounded");
      assertThat(warning("INSERT INTO fees (id) VALUES (1)")).as(value).contains("was rounded");
    }
    assertThat(warning(create.formatted("random() / 1e6"))).isEmpty();
    assertThat(warning(create.formatted("abs(1234567.1::float8)"))).isEmpty();
    assertThat(warning("INSERT INTO fees (id) VALUES (1)")).isEmpty();

    assertThat(run(postgres, "SELECT n::text FROM fees")).endsWith(": 1234567.1");
  }

  @Test
  void shouldCheckAParameterBehindASubqueryOrInANestedArray() throws SQLException {
    run(postgres, "CREATE TABLE gauges (n numeric, grid numeric[][], reals real[][])");
    BigDecimal tiny = new BigDecimal("1e-19");

    for (String sql :
        List.of(
            "INSERT INTO gauges (n) SELECT x FROM (SELECT ? AS x) q",
            "WITH q AS (SELECT ? AS x) INSERT INTO gauges (n) SELECT x FROM q",
            "INSERT INTO gauges (grid) VALUES (ARRAY[ARRAY[? * 1::float8]])")) {
      assertThat(warning(sql, tiny)).as(sql).contains("converted to numeric");
      assertThat(warning(sql, new BigDecimal("0.5"))).as(sql).isEmpty();
    }
    assertThatThrownBy(() -> warning("INSERT INTO gauges (reals) VALUES (ARRAY[ARRAY[?]])", 1e-50))
        .hasMessageContaining("out of range");
    warning("UPDATE gauges SET grid = ARRAY[ARRAY[?]]", 1234567.1);

    assertThat(run(postgres, "SELECT max(grid[1][1])::text FROM gauges")).endsWith(": 1234567.1");
  }

  @Test
  void shouldConvertFloatsInAnArrayOfSixDimensions() throws SQLException {
    for (int depth = 4; depth <= 6; depth++) {
      String array = "ARRAY[".repeat(depth) + "1234567.1::float8" + "]".repeat(depth);
      String sql =
          "SELECT ((a::numeric%s)%s)::text FROM (SELECT %s AS a) q"
              .formatted("[]".repeat(depth), "[1]".repeat(depth), array);

      assertThat(run(postgres, sql)).endsWith(": 1234567.1");
    }
  }

  @Test
  void shouldWarnIfAnArrayOrAFullJoinMayDropDecimalPlaces() throws SQLException {
    run(postgres, "CREATE TABLE wide (v numeric(38, 2), a numeric(38, 2)[])");
    run(postgres, "CREATE TABLE deep (v numeric(38, 20), a numeric(38, 20)[])");
    run(postgres, "CREATE TABLE usual (v numeric, a numeric[])");
    run(postgres, "CREATE TABLE floats (d float8)");

    for (String table : List.of("wide", "deep")) {
      for (String sql :
          List.of(
              "SELECT t.a || u.a FROM %s t, usual u",
              "SELECT t.a || t.a || u.v FROM %s t, usual u",
              "SELECT t.a[1:1] = u.a FROM %s t, usual u",
              "SELECT coalesce(t.a, u.a) FROM %s t, usual u",
              "SELECT array_append(u.a, t.v) FROM %s t, usual u",
              "SELECT u.v = ANY (t.a) FROM %s t, usual u",
              "SELECT a FROM %s UNION SELECT a FROM usual",
              "SELECT 1 FROM %s JOIN usual USING (a)",
              "SELECT 1 FROM %s WHERE v IN (SELECT sum(v) / 3 FROM usual)",
              "SELECT 1 FROM %s WHERE v > ALL (SELECT avg(i) FROM generate_series(1, 2) i)",
              "SELECT a || power(1.5, 3) FROM %s",
              "SELECT v FROM %s FULL JOIN usual USING (v)")) {
        assertThat(warning(sql.formatted(table))).as(sql, table).contains("may be rounded");
      }
      for (String sql :
          List.of(
              "SELECT t.a || t.a, t.a || t.v, t.v = u.v, t.a[1] = u.v FROM %s t, usual u",
              "SELECT t.v = ANY (t.a), t.a = ARRAY[1], t.v || ' ' || u.v FROM %s t, usual u",
              "SELECT v FROM %s JOIN usual USING (v)",
              "SELECT v FROM %1$s x FULL JOIN %1$s y USING (v)")) {
        assertThat(warning(sql.formatted(table))).as(sql, table).isEmpty();
      }
    }
    for (String sql :
        List.of(
            "SELECT coalesce(t.v, u.v), greatest(t.a[1], u.v), ARRAY[t.v, u.v] FROM wide t, usual u",
            "SELECT v FROM wide WHERE v IN (SELECT floor(v) FROM usual) UNION SELECT v FROM usual",
            "SELECT v FROM wide WHERE v IN (SELECT i / 2 FROM generate_series(1, 9) i)",
            "SELECT v FROM wide WHERE v IN (SELECT power(2, i) FROM generate_series(1, 9) i)",
            "SELECT v FROM wide WHERE v > ALL (SELECT avg(d) FROM floats)",
            "SELECT v FROM wide WHERE v > ALL (SELECT stddev(d) FROM floats)",
            "SELECT coalesce(array_agg(v), ARRAY[]::numeric[]), coalesce(max(a), '{}') FROM wide",
            "SELECT coalesce(v, length('a')) FROM wide FULL JOIN generate_series(1, 9) g (v) USING (v)",
            "UPDATE wide SET v = u.v, a = u.a FROM usual u",
            "MERGE INTO usual u USING wide t ON u.v = t.v WHEN MATCHED THEN UPDATE SET v = t.v WHEN NOT MATCHED THEN INSERT VALUES (t.v, t.a)")) {
      assertThat(warning(sql)).as(sql).isEmpty();
    }
  }

  @Test
  void shouldWarnIfASmallResultRetainsFewDigits() throws SQLException {
    run(postgres, "CREATE TABLE specks AS VALUES (0.0000000001::numeric), (0)");

    for (String value :
        List.of(
            "1 / 3e20",
            "0.01 / 3000000000000",
            "0.000000000000001234::numeric / 7",
            "avg(column1 * 0.00001001)",
            "avg(0.00000000000000000001)",
            "power(0.1, 20)",
            "variance(column1)")) {
      assertThat(warning("SELECT " + value + " FROM specks")).as(value).contains("very small");
    }
    assertThat(warning("SELECT column1 / 3 * (column1 / 7) FROM specks")).contains("product was");
    for (String value :
        List.of(
            "(1 / 3.0 * 3 - 1) / 7, (1 - 1 / 3.0 * 3) * 0.5, (1 / 3.0 * 3000 - 1000) / 3000",
            "0 / 3e20, 1 / 1e18, 1 / 3e12, power(0.1, 15), power(0.97, 400)",
            "stddev(column1), variance(column1 * 0), avg(column1), avg(column1 / 10000000)")) {
      assertThat(warning("SELECT " + value + " FROM specks")).as(value).isEmpty();
    }
  }

  @Test
  void shouldWarnIfAUnionOfStarsMayRoundToSeventeenPlaces() throws SQLException {
    run(postgres, "CREATE TABLE eighteen (v numeric)");
    run(postgres, "CREATE TABLE seventeen (v numeric(38, 17))");

    assertThat(warning("SELECT * FROM eighteen UNION SELECT * FROM seventeen"))
        .contains("may be rounded");
    run(
        weir,
        "CREATE VIEW united AS FROM eighteen UNION ALL FROM eighteen UNION ALL FROM seventeen");
    assertThat(warning(weir, "FROM eighteen EXCEPT FROM seventeen")).contains("may be rounded");
    assertThat(warning(weir, "FROM united")).contains("may be rounded");
    assertThat(warning(weir, "FROM eighteen UNION ALL BY NAME FROM seventeen"))
        .contains("may be rounded");
    assertThat(warning(weir, "FROM eighteen, seventeen UNION FROM eighteen, seventeen")).isEmpty();
  }

  @Test
  void shouldWarnIfACommonTypeMayDropDecimalPlaces() throws SQLException {
    run(postgres, "CREATE TABLE fine (w numeric(38, 20), n numeric, p numeric(9, 2), i int)");
    run(postgres, "CREATE TABLE coarse (w numeric, n numeric, p numeric(9, 2), i int)");
    run(postgres, "CREATE VIEW renamed (a, b) AS SELECT w, n FROM fine");
    run(weir, "CREATE NAMESPACE lake");
    run(weir, "CREATE NAMESPACE lake.raw");
    run(weir, "CREATE TABLE lake.raw.fine AS SELECT *, 'a' AS name FROM fine");
    run(postgres, "CREATE VIEW lake.fine AS SELECT w, p, name FROM lake.raw.fine");
    run(postgres, "CREATE TABLE people (name text, i int, city text)");

    for (String sql :
        List.of(
            "SELECT coalesce(w, n) FROM fine",
            "SELECT CASE WHEN i > 0 THEN w + 1 ELSE p / 3 END FROM fine",
            "SELECT greatest(x, n) FROM (SELECT sum(w) AS x, sum(n) AS n FROM fine) q",
            "SELECT ARRAY[n, 0.12345678901234567891] FROM coarse",
            "SELECT w % n FROM fine",
            "SELECT 1 FROM fine WHERE w IN (SELECT n FROM fine)",
            "SELECT coalesce(0.12345678901234567891, 1234567890123456789.5)",
            "SELECT coalesce(n, '0.12345678901234567891') FROM coarse",
            "SELECT coalesce(x, n) FROM (SELECT w, n FROM fine) q (x, n)",
            "SELECT coalesce(x, n) AS x FROM (SELECT w, n FROM fine) q (x, n)",
            "SELECT x FROM (SELECT w FROM fine) a (x) UNION SELECT n FROM fine",
            "SELECT coalesce(a, b) FROM fine f (a, b)",
            "SELECT coalesce(a, b) FROM renamed",
            "SELECT 1 FROM coarse WHERE (w, n, p, i) IN (SELECT * FROM fine)",
            "SELECT (SELECT coalesce(f.w, n) FROM coarse) FROM fine f",
            "WITH a AS (SELECT i, w FROM fine) SELECT *, 1 FROM a UNION ALL SELECT i, n, 2 FROM fine",
            "SELECT * FROM fine UNION SELECT * FROM coarse",
            "SELECT * FROM lake.raw.fine UNION SELECT *, 'a' FROM coarse",
            "SELECT * FROM people JOIN fine USING (i) UNION SELECT * FROM people JOIN coarse USING (i)",
            "WITH RECURSIVE r AS (SELECT w, n, i FROM fine UNION ALL SELECT w, n, i + 1 FROM r WHERE i < 3) SELECT coalesce(w, n) FROM r",
            "WITH RECURSIVE r AS (SELECT * FROM fine UNION SELECT w, n, p, i FROM r) SELECT coalesce(w, n) FROM r",
            "WITH RECURSIVE r (x) AS (SELECT p FROM fine UNION SELECT w FROM r, fine) SELECT x FROM r",
            "SELECT coalesce(w, m) FROM (SELECT * FROM (SELECT p AS w, n AS m FROM coarse) c RIGHT JOIN fine USING (w)) q",
            "SELECT ARRAY[n] || w FROM fine",
            "SELECT array_agg(w ORDER BY i) || array_agg(n) FROM fine",
            "SELECT ARRAY(SELECT w FROM fine) UNION ALL SELECT ARRAY(SELECT n FROM fine)",
            "SELECT ARRAY[w] = ARRAY[n] FROM fine",
            "SELECT ARRAY[w] @> ARRAY[n] FROM fine",
            "SELECT array_position(ARRAY[n], w) FROM fine",
            "SELECT coalesce(x, n) FROM (SELECT unnest(ARRAY[w]) AS x, n FROM fine) q",
            "SELECT coalesce(any_value(w), max(n)) FROM fine",
            "SELECT coalesce(percentile_disc(0.9) WITHIN GROUP (ORDER BY w DESC), max(n)) FROM fine",
            "SELECT coalesce((q).w, (q).n) FROM fine q",
            "WITH RECURSIVE r (i, v) AS (SELECT 1, 0::numeric UNION ALL SELECT r.i + 1, v + w FROM r, fine WHERE r.i < 2) SELECT * FROM r",
            "CREATE DYNAMIC TABLE merged TARGET_LAG = '1 hour' AS SELECT coalesce(w, n) AS c FROM fine",
            "SELECT array_cat(ARRAY[w], ARRAY[n]) FROM fine",
            "SELECT array_replace(ARRAY[n], 1, w) FROM fine",
            "SELECT array_append(ARRAY[w]::numeric(38, 20)[], n) FROM fine",
            "UPDATE fine SET w = coalesce(w, n)",
            "MERGE INTO fine f USING coarse s ON f.i = s.i WHEN MATCHED THEN UPDATE SET w = coalesce(f.w, s.n)",
            "SELECT x FROM fine, LATERAL (VALUES (w), (n)) v (x)",
            "SELECT array_append(ARRAY[n], w) FROM fine",
            "WITH a AS (SELECT w FROM fine), b AS (SELECT n FROM fine) SELECT * FROM a UNION SELECT * FROM b",
            "SELECT CASE WHEN i > 0 THEN w ELSE n END FROM fine",
            "SELECT n FROM fine UNION ALL SELECT w FROM fine",
            "SELECT z FROM (SELECT w AS z FROM fine) a UNION SELECT z FROM (SELECT n AS z FROM fine) b",
            "SELECT coalesce(round(w, 20), round(w, 19)) FROM fine",
            "VALUES (0.12345678901234567891), (1.5::numeric)",
            "SELECT lag(w, 1, n) OVER () FROM fine",
            "SELECT coalesce(w::numeric(38, 30), 123456789.5) FROM fine",
            "SELECT i, w FROM fine UNION ALL SELECT i, n FROM fine")) {
      assertThat(warning(sql)).as(sql).contains("may be rounded");
    }
    assertThat(
            warning("SELECT coalesce(n, ?) FROM coarse", new BigDecimal("0.12345678901234567891")))
        .contains("may be rounded");
    run(postgres, "CREATE FUNCTION either(a, b) AS coalesce(a, b)");
    assertThat(warning(weir, "SELECT either(w, n), 1 AS a FROM fine")).contains("may be rounded");
    assertThat(warning(weir, "SELECT coalesce(w, n) FROM fine")).isEmpty();
    for (String sql :
        List.of(
            "SELECT coalesce(w, p, i, 0), coalesce(n, p), least(w, w) FROM fine",
            "SELECT coalesce(w, n::numeric(38, 20)), CASE WHEN w > 0 THEN n ELSE p END FROM fine",
            "SELECT coalesce(w, i + 1, -p, p + 1, n::numeric(9, 2)), coalesce(ceil(w), n) FROM fine",
            "SELECT coalesce(sum(n) FILTER (WHERE w > 0), sum(n)), greatest(sum(w), max(w)) FROM fine",
            "SELECT coalesce(c.w, c.n) FROM coarse c JOIN fine f USING (i)",
            "SELECT coalesce(w, '0.5'), coalesce(w, i * 2), coalesce(w + n, 0) FROM fine",
            "SELECT w FROM fine UNION ALL SELECT count(*) FROM fine",
            "SELECT 1 FROM fine WHERE (w, n) IN (SELECT w, n FROM fine) AND i = ANY (ARRAY[1, 2])",
            "SELECT w FROM fine UNION ALL SELECT * FROM (SELECT p FROM fine) q",
            "SELECT 1 FROM fine WHERE w IN (SELECT w FROM fine) AND i IN (SELECT i FROM coarse)",
            "SELECT w, n FROM fine UNION ALL SELECT w, n FROM fine",
            "SELECT * FROM fine WHERE w > 0 UNION ALL SELECT * FROM fine WHERE w < 0",
            "WITH a AS (SELECT w FROM fine) SELECT * FROM a EXCEPT SELECT * FROM a",
            "SELECT f.*, c.i FROM fine f, coarse c WHERE f.w > 0 UNION SELECT *, 1 FROM fine",
            "SELECT w, ARRAY(SELECT i FROM fine) = ARRAY[i], array_position(ARRAY[p], w) FROM fine",
            "SELECT coalesce(array_agg(w), ARRAY[max(p)]), coalesce(any_value(w), 0) FROM fine",
            "WITH RECURSIVE r (k) AS (VALUES (1) UNION ALL SELECT k + 1 FROM r WHERE k < 3) SELECT w FROM r JOIN fine ON i = k",
            "SELECT * FROM fine UNION ALL VALUES (0.5, 1, 1, 3)",
            "SELECT w, coalesce(name, name), i % i FROM lake.raw.fine",
            "SELECT coalesce(w, p), coalesce(name, name) FROM lake.fine",
            "SELECT w FROM fine WHERE i IN (SELECT * FROM unnest(ARRAY[1, 2]))",
            "SELECT w FROM fine WHERE i IN (SELECT * FROM generate_series(1, 2))",
            "WITH j AS (SELECT * FROM fine JOIN people USING (i)) SELECT w, coalesce(name, city) FROM j",
            "SELECT * FROM people JOIN fine USING (i) UNION SELECT * FROM people JOIN fine USING (i)",
            "WITH RECURSIVE r AS (SELECT w, n, i FROM fine UNION ALL SELECT w + 1, n, i + 1 FROM r WHERE i < 3) SELECT * FROM r",
            "WITH RECURSIVE r AS (SELECT * FROM fine UNION SELECT f.* FROM fine f JOIN r USING (i)) SELECT * FROM r",
            "SELECT coalesce(a, 1.5), coalesce(b, b) FROM renamed WHERE a > 0",
            "SELECT coalesce(x, y) FROM fine, (VALUES (1.5, 2.5)) v (x, y) WHERE w > 0",
            "SELECT w || n::text FROM fine WHERE w > ALL (ARRAY[1, 2])",
            "UPDATE fine SET w = coalesce(w, p) WHERE w IN (SELECT w FROM fine)",
            "MERGE INTO fine f USING fine s ON f.i = s.i WHEN MATCHED THEN UPDATE SET w = coalesce(s.w, f.w) WHEN NOT MATCHED THEN INSERT VALUES (s.w, s.n, s.p, s.i)",
            "MERGE INTO fine f USING fine s ON f.i = s.i WHEN MATCHED AND s.w < 0 THEN DELETE WHEN MATCHED THEN UPDATE SET w = s.w WHEN NOT MATCHED THEN INSERT (i, w) VALUES (s.i, s.w)",
            "INSERT INTO fine SELECT * FROM fine WHERE w > 0 UNION SELECT * FROM fine",
            "SELECT * FROM fine UNION ALL SELECT * FROM fine")) {
      assertThat(warning(sql)).as(sql).isEmpty();
    }
  }

  @Test
  void shouldWarnOnlyOfTheCommonTypesOfPostgresDialect() throws SQLException {
    run(weir, "CREATE TABLE rates (w DECIMAL(38, 20), n DECIMAL(38, 18))");
    run(weir, "CREATE VIEW own AS SELECT coalesce(w, n) AS c, w::DECIMAL(38, 2) AS r FROM rates");
    run(postgres, "CREATE VIEW common AS SELECT coalesce(w, n) AS c FROM rates");
    run(postgres, "CREATE VIEW over_own AS SELECT c::numeric(38, 2), r FROM own");
    run(weir, "CREATE VIEW over_common AS FROM common");
    run(weir, "CREATE USER eve");
    cluster
        .meta()
        .putRole(
            Role.newBuilder()
                .setTenant("default")
                .setName("trader")
                .addMembers("eve")
                .addGrants(
                    Grant.newBuilder()
                        .setObject("default.rates")
                        .addPrivileges(Privilege.SELECT)
                        .setRowFilter("coalesce(w, n) > 0"))
                .build());

    assertThat(warning("SELECT * FROM over_own")).isEmpty();
    assertThat(warning("SELECT n * n, w * n, w / n, w - n, avg(w) OVER () FROM rates")).isEmpty();
    assertThat(warning(weir, "FROM over_common")).contains("may be rounded");
    try (Connection eve = gateway.connect("postgres", "eve")) {
      assertThat(warning(eve, "SELECT w FROM rates")).isEmpty();
      assertThat(warning(eve, "SELECT coalesce(w, n) FROM rates")).contains("may be rounded");
    }
  }

  @Test
  void shouldWarnOfACommonTypeInAMacroThatAViewOfDuckDbsDialectCalls() throws SQLException {
    run(weir, "CREATE TABLE quotes (w DECIMAL(38, 20), n DECIMAL(38, 18))");
    run(postgres, "CREATE MACRO best_quotes() AS TABLE SELECT coalesce(w, n) AS c FROM quotes");
    run(postgres, "CREATE MACRO quoted(a, b) AS coalesce(a, b)");
    run(weir, "CREATE VIEW over_table_macro AS FROM best_quotes()");
    run(weir, "CREATE VIEW over_scalar_macro AS SELECT quoted(w, n) AS c FROM quotes");

    assertThat(warning(weir, "FROM over_table_macro")).contains("may be rounded");
    assertThat(warning(weir, "FROM over_scalar_macro")).contains("may be rounded");
  }

  @Test
  void shouldWarnOfACommonTypeAlthoughDuckDbsDialectHasCachedTheResult() throws SQLException {
    run(weir, "CREATE TABLE cents AS SELECT 1::DECIMAL(38, 2) AS v");
    run(weir, "CREATE TABLE parts AS SELECT 0.125::DECIMAL(38, 18) AS v");
    String sql = "SELECT v FROM cents WHERE v IN (SELECT v FROM parts)";

    assertThat(warning(weir, sql)).isEmpty();
    assertThat(warning(sql)).contains("may be rounded");
    assertThat(warning(sql)).contains("may be rounded");
  }

  @Test
  void shouldNotNameATableThatOnlyAPolicyReads() throws SQLException {
    run(weir, "CREATE TABLE ratios (n DECIMAL(38, 18), i INT)");
    run(weir, "CREATE USER bob");
    run(weir, "CREATE TABLE secrets (id DECIMAL(38, 0))");
    cluster
        .meta()
        .putRole(
            Role.newBuilder()
                .setTenant("default")
                .setName("clerk")
                .addMembers("bob")
                .addGrants(
                    Grant.newBuilder()
                        .setObject("default.ratios")
                        .addPrivileges(Privilege.SELECT)
                        .setRowFilter("i IN (SELECT id FROM default.secrets)"))
                .build());

    try (Connection bob = gateway.connect("postgres", "bob")) {
      assertThat(warning(bob, "SELECT * FROM ratios UNION SELECT * FROM ratios")).isEmpty();
    }
  }

  @Test
  void shouldWarnOfTheParametersOfABatch() throws Exception {
    run(
        weir,
        "CREATE TABLE socks (fit ENUM('s', 'm'), r REAL, n DECIMAL(38, 18), a DECIMAL(38, 18)[])");
    Path rows = folder.resolve("rows.parquet");
    try (Connection duck = DriverManager.getConnection("jdbc:duckdb:")) {
      run(
          duck,
          "COPY (SELECT 'x' AS s, 0.1 AS d, 0.1::REAL AS r, 1e-50 AS tiny) TO '" + rows + "'");
    }

    String delete = "DELETE FROM socks WHERE ";
    assertThat(batchWarnings(delete + "fit = $1", rows)).contains("its labels");
    assertThat(batchWarnings(delete + "r > $2", rows)).contains("single precision");
    assertThat(batchWarnings(delete + "fit::text = $1 AND r > $3", rows)).isEmpty();
    assertThat(batchWarnings("INSERT INTO socks (n, r) VALUES ($2, $2)", rows)).isEmpty();
    assertThat(batchWarnings("INSERT INTO socks (n) VALUES ($4)", rows)).contains("to numeric");
    for (String write :
        List.of(
            "INSERT INTO socks (n) VALUES (%s::numeric)",
            "UPDATE socks SET n = 1 + CAST(%s AS decimal) WHERE r > 0",
            "INSERT INTO socks (a) VALUES (ARRAY[1, %s])")) {
      assertThat(batchWarnings(write.formatted("$4"), rows)).as(write).contains("to numeric");
      assertThat(batchWarnings(write.formatted("$2"), rows)).as(write).isEmpty();
    }
    assertThatThrownBy(() -> batchWarnings("INSERT INTO socks (r) VALUES ($4)", rows))
        .hasMessageContaining("underflow");
  }

  private static String batchWarnings(String sql, Path rows) throws Exception {
    String file = cluster.uploads().store(ADMIN, "rows", to -> Files.copy(rows, to)).reference();
    QueryRequest request =
        QueryRequest.of(ADMIN, sql, Origin.POSTGRES).withDialect(SqlDialect.POSTGRESQL);
    return String.join(" ", cluster.sql().run(request.withParameterRows(file)).status().warnings());
  }

  private static String warning(String sql, Object parameter) throws SQLException {
    try (PreparedStatement statement = postgres.prepareStatement(sql)) {
      statement.setObject(1, parameter);
      statement.execute();
      return statement.getWarnings() == null ? "" : statement.getWarnings().getMessage();
    }
  }

  private static String warning(String sql) throws SQLException {
    return warning(postgres, sql);
  }

  private static String warning(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      return statement.getWarnings() == null ? "" : statement.getWarnings().getMessage();
    }
  }
}
