package dev.weir.engine.federation;

import static dev.weir.engine.testing.TestingNode.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.testing.TestingLogicalPostgres;
import dev.weir.contracts.testing.TestingMySqlServer;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.engine.testing.TestingNode;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests connections of type Jdbc, with real drivers that are loaded from the drivers directory. */
class JdbcTablesIT {
  private static final String H2 = "org.h2.Driver";
  private static final String H2_RULES =
      "url-prefix=jdbc:h2:tcp://\nallowed-properties=QUERY_TIMEOUT\nalways.IFEXISTS=TRUE\n";

  @TempDir static Path folder;
  private static Server server;
  private static Connection owner;
  private static String url;
  private static TestingNode node;

  @BeforeAll
  static void start() throws Exception {
    owner =
        DriverManager.getConnection(
            "jdbc:h2:mem:shop;DATABASE_TO_LOWER=TRUE;IGNORECASE=TRUE", "sa", "sa");
    execute(
        """
        CREATE USER %s PASSWORD '%s' ADMIN;
        CREATE TABLE kinds (id int, name varchar(20), flag boolean, big bigint, price numeric(10, 2), wide decfloat,
          ratio real, share double precision, born date, clock time(6), seen timestamp(6),
          zoned timestamp(6) with time zone, uid uuid, raw varbinary(4), story clob);
        INSERT INTO kinds VALUES
          (1, 'abc', true, 9223372036854775807, 1.5, 12345678901234567890.125, 0.1, 0.1, '2024-02-29', '09:30:00.25',
            '2024-05-01 12:00:00.000001', '2024-05-01 12:00:00+02', '6f1c2d3e-0000-4000-8000-000000000001', X'61', 'é🙂'),
          (2, 'ABC', false, -1, 2, 1, 2, 2, '1500-03-01', '00:00:00', '2024-05-01 12:00:01', '1969-12-31 23:59:59.5+00', NULL, NULL, ''),
          (3, 'é', NULL, 0, 0, 0, 0, 0, '2024-03-01', NULL, '1969-12-31 23:59:59.5', NULL, NULL, NULL, NULL);
        INSERT INTO kinds (id) VALUES (4);
        CREATE TABLE odd (tags int array, "a ""b"" $1" int, fine timestamp(9), long_tail decfloat);
        INSERT INTO odd VALUES (ARRAY[1], 7, '2024-01-01 00:00:00.000000001', 0.1234567890123);
        CREATE VIEW many AS SELECT "X" AS n FROM system_range(1, 1000);
        CREATE VIEW endless AS SELECT sum(rand()) AS n FROM system_range(1, 1000000000000);
        """
            .formatted(TestingPostgres.USER, TestingPostgres.PASSWORD));
    System.setProperty("h2.bindAddress", "127.0.0.1");
    server = Server.createTcpServer("-tcpPort", Integer.toString(TestingPorts.findFree())).start();
    url = "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/mem:shop";
    secret("reader", Map.of());
    install(org.h2.Driver.class, H2_RULES);
    node = TestingNode.withStatements(folder);
    assertThat(create("erp", Map.of())).matches("\\[\\[\"H2 .*\",4]]");
  }

  @AfterAll
  static void stop() throws Exception {
    node.close();
    server.stop();
    owner.close();
  }

  private static void execute(String sql) throws SQLException {
    try (Statement statement = owner.createStatement()) {
      statement.execute(sql);
    }
  }

  private static void secret(String name, Map<String, String> overrides) throws IOException {
    Map<String, String> keys =
        new HashMap<>(
            Map.of("username", TestingPostgres.USER, "password", TestingPostgres.PASSWORD));
    keys.putAll(overrides);
    Path secret = Files.createDirectories(folder.resolve("secrets").resolve(name));
    for (Map.Entry<String, String> key : keys.entrySet()) {
      Files.writeString(secret.resolve(key.getKey()), key.getValue());
    }
  }

  private static void install(Class<?> driver, String rules) throws Exception {
    Path drivers = Files.createDirectories(folder.resolve("drivers"));
    Path jar = Path.of(driver.getProtectionDomain().getCodeSource().getLocation().toURI());
    Files.copy(jar, drivers.resolve(jar.getFileName()));
    Files.writeString(drivers.resolve(driver.getName() + ".properties"), rules);
  }

  private static String create(String name, Map<String, Object> overrides) {
    Map<String, Object> settings =
        new HashMap<>(
            Map.of(
                "type",
                "Jdbc",
                "jdbcUrl",
                url,
                "driverClass",
                H2,
                "requireTls",
                false,
                "secret",
                "reader"));
    settings.putAll(overrides);
    return json(
        node.administer(
            "CREATE OR REPLACE CONNECTION "
                + name
                + " AS "
                + SqlText.string(JsonMappers.STRICT.valueToTree(settings).toString())));
  }

  private static String rows(String sql) {
    return json(node.run(sql));
  }

  private static void assertFails(ThrowingCallable call, ErrorCode code, String message) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).as(e.getMessage()).isEqualTo(code))
        .hasMessageContaining(message)
        .hasMessageNotContaining(TestingPostgres.PASSWORD);
  }

  private static void assertRefused(Map<String, Object> settings, ErrorCode code, String message) {
    assertFails(() -> create("refused", settings), code, message);
  }

  @Test
  void shouldReadEveryTypeExactly() {
    assertThat(
            rows(
                "SELECT concat_ws('|', *COLUMNS(*)) FROM erp.public.kinds WHERE id IN (1, 4) ORDER BY id"))
        .isEqualTo(
            "[[\"1|abc|true|9223372036854775807|1.50|12345678901234567890.125000000000|0.1|0.1|2024-02-29|09:30:00.25"
                + "|2024-05-01 12:00:00.000001|2024-05-01 10:00:00+00|6f1c2d3e-0000-4000-8000-000000000001|a|é🙂\"],[\"4\"]]");
  }

  @Test
  void shouldRefuseOnlyTheColumnsThatItCannotReadExactly() {
    assertThat(rows("SELECT count(*) FROM erp.public.odd")).isEqualTo("[[1]]");
    assertThat(rows("SELECT \"a \"\"b\"\" $1\" FROM erp.public.odd")).isEqualTo("[[7]]");
    assertFails(
        () -> rows("SELECT tags FROM erp.public.odd"),
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "column tags");
    assertFails(
        () -> rows("SELECT fine FROM erp.public.odd"), ErrorCode.VALUE_ERROR, "column fine");
    assertFails(
        () -> rows("SELECT long_tail FROM erp.public.odd"),
        ErrorCode.VALUE_ERROR,
        "column long_tail");
  }

  @Test
  void shouldMatchTheSameRowsAsTheWarehouse() {
    node.administer("CREATE TABLE copy PRIMARY KEY (id) AS SELECT * FROM erp.public.kinds");
    for (String condition :
        List.of(
            "name = 'abc'",
            "name IN ('ABC', 'é')",
            "name < 'a'",
            "name LIKE 'a%'",
            "name IS NULL",
            "story = ''",
            "big > -1",
            "price = 1.5",
            "wide >= 1",
            "ratio = 0.1::FLOAT",
            "flag",
            "born < '2024-03-01'",
            "born = '1500-03-01'",
            "seen = '2024-05-01 12:00:00.000001'",
            "seen > '2024-05-01 12:00:00.000001'",
            "seen <= '1969-12-31 23:59:59.5'",
            "seen < 'infinity'",
            "zoned >= '2024-05-01 10:00:00+00'",
            "id = 4 OR name < 'a'",
            "uid IS NOT NULL")) {
      String query = "SELECT list(id ORDER BY id)::VARCHAR FROM @ WHERE " + condition;
      assertThat(rows(query.replace("@", "erp.public.kinds")))
          .as(condition)
          .isEqualTo(rows(query.replace("@", "copy")))
          .isNotEqualTo("[[null]]");
    }
    assertThat(rows("EXPLAIN SELECT id FROM erp.public.kinds WHERE seen > '2024-01-01'"))
        .contains(">= ?");
  }

  @Test
  void shouldPushDownFiltersAndLimitsAndEnforceItsOwnLimits() {
    create("small", Map.of("rowsMax", 10));

    assertThat(rows("SELECT n FROM small.public.many LIMIT 2")).isEqualTo("[[1],[2]]");
    assertThat(rows("SELECT n FROM small.public.many WHERE n > 999")).isEqualTo("[[1000]]");
    assertThat(rows("SELECT n FROM erp.public.many WHERE n % 500 = 0 LIMIT 1"))
        .isEqualTo("[[500]]");
    assertFails(() -> rows("FROM small.public.many"), ErrorCode.RESULT_TOO_LARGE, "10 rows");
  }

  @Test
  @Tag("long")
  void shouldCancelAQueryInTheDatabaseAfterTheTimeout() {
    create("impatient", Map.of("timeoutSeconds", 3, "connectionsMax", 1));

    assertFails(
        () -> rows("FROM impatient.public.endless"),
        ErrorCode.DEADLINE_EXCEEDED,
        "did not respond");
    // The only slot is free again.
    assertThat(rows("SELECT count(*) FROM impatient.public.kinds")).isEqualTo("[[4]]");
  }

  @Test
  void shouldGuardTheAddressTheOptionsAndTheCredentials() throws IOException {
    assertRefused(
        Map.of("jdbcUrl", url.replace("127.0.0.1", "0.0.0.0")),
        ErrorCode.PERMISSION_DENIED,
        "blocked");
    assertRefused(
        Map.of("jdbcUrl", url + ";PASSWORD=" + TestingPostgres.PASSWORD),
        ErrorCode.INVALID_RESOURCE,
        "without options");
    assertRefused(
        Map.of("jdbcUrl", url.replace(":tcp:", ":mem:")),
        ErrorCode.INVALID_RESOURCE,
        "jdbc:h2:mem://");
    assertRefused(
        Map.of("properties", Map.of("INIT", "SELECT 1")),
        ErrorCode.INVALID_RESOURCE,
        "INIT is not allowed");
    assertRefused(
        Map.of("properties", Map.of("password", "x")),
        ErrorCode.INVALID_RESOURCE,
        "password is not allowed");
    assertRefused(Map.of("host", "127.0.0.1"), ErrorCode.INVALID_RESOURCE, "no host");
    assertRefused(Map.of("requireTls", true), ErrorCode.INVALID_RESOURCE, "requires TLS");
    secret("verified", Map.of("ca.crt", "a certificate"));
    assertRefused(Map.of("secret", "verified"), ErrorCode.INVALID_RESOURCE, "ca.crt");
    secret("bound", Map.of("host", "localhost"));
    assertRefused(Map.of("secret", "bound"), ErrorCode.PERMISSION_DENIED, "another host");
    secret("wrong", Map.of("password", "wrong"));
    assertRefused(
        Map.of("secret", "wrong"), ErrorCode.UNAVAILABLE, "rejected the user name or password");
    assertThat(create("tuned", Map.of("properties", Map.of("QUERY_TIMEOUT", "60000"))))
        .contains("H2");
  }

  @Test
  void shouldLoadOnlyDriversThatTheAdministratorHasSupplied() throws IOException {
    String onWeirsClassPath = "io.trino.jdbc.TrinoDriver";
    assertRefused(
        Map.of("driverClass", onWeirsClassPath), ErrorCode.INVALID_CONFIGURATION, "not installed");
    assertRefused(
        Map.of("driverClass", "../secrets/x"), ErrorCode.INVALID_RESOURCE, "not a class name");
    for (String name : List.of(onWeirsClassPath, "org.h2.tools.Shell")) {
      Files.writeString(folder.resolve("drivers/" + name + ".properties"), H2_RULES);
      assertRefused(
          Map.of("driverClass", name), ErrorCode.INVALID_CONFIGURATION, "cannot be loaded");
    }
  }

  @Test
  @Tag("long")
  void shouldReadADatabaseWithCatalogsAndBackticks() throws Exception {
    install(
        org.mariadb.jdbc.Driver.class,
        "url-prefix=jdbc:mariadb://\ntls.sslMode=trust\nplain.sslMode=disable\n");
    secret(
        "owner",
        Map.of("username", TestingMySqlServer.OWNER, "password", TestingMySqlServer.OWNER));
    try (TestingMySqlServer mariaDb = TestingMySqlServer.startMariaDb(folder.resolve("mariadb"))) {
      String name = mariaDb.createDatabase();
      mariaDb.run(
          name,
          """
          CREATE TABLE t (`a``"b` varchar(9), big bigint unsigned, yes tinyint(1), two tinyint(1), span time, zero date, y year, f float);
          INSERT INTO t VALUES ('x', 18446744073709551615, 1, 2, '25:00:00', '0000-00-00', 1999, 1234567.1)""");
      Map<String, Object> settings =
          new HashMap<>(
              Map.of(
                  "jdbcUrl", "jdbc:mariadb://127.0.0.1:" + mariaDb.port() + "/" + name,
                  "driverClass", "org.mariadb.jdbc.Driver",
                  "secret", "owner"));
      assertThat(create("maria", settings)).endsWith(",1]]");
      String from = " FROM maria." + name + ".t";

      assertThat(rows("SELECT \"a`\"\"b\", big::VARCHAR, yes" + from))
          .isEqualTo("[[\"x\",\"18446744073709551615\",true]]");
      for (String column : List.of("two", "span", "zero")) {
        assertFails(
            () -> rows("SELECT " + column + from), ErrorCode.VALUE_ERROR, "column " + column);
      }
      assertFails(() -> rows("SELECT y" + from), ErrorCode.STATEMENT_NOT_SUPPORTED, "YEAR");
      assertFails(() -> rows("SELECT f" + from), ErrorCode.STATEMENT_NOT_SUPPORTED, "FLOAT");
      settings.put("requireTls", true);
      assertRefused(settings, ErrorCode.UNAVAILABLE, "ssl");
    }
  }

  @Test
  @Tag("long")
  void shouldReadPostgresLikeItsBuiltInType() throws Exception {
    install(org.postgresql.Driver.class, "url-prefix=jdbc:postgresql://\n");
    try (TestingLogicalPostgres postgres =
        new TestingLogicalPostgres(folder.resolve("postgres"), Map.of())) {
      postgres.run(
          """
          CREATE TYPE mood AS ENUM ('ok');
          CREATE TABLE t AS SELECT 1::int2 AS a, true AS b, 'é'::text AS c, 1.25::numeric(9, 2) AS d, 0.1::float4 AS e,
            '2024-05-01 12:00:00.5+02'::timestamptz AS f, 'infinity'::timestamp AS g, '{"a": 1}'::jsonb AS h,
            gen_random_uuid() AS i, 'ab'::bytea AS j, 'ok'::mood AS k, '0044-03-15 BC'::date AS l;
          CREATE TABLE lossy AS SELECT 1::money AS cash, '12:00+02'::timetz AS clock""");
      secret(
          "postgres",
          Map.of(
              "username",
              TestingLogicalPostgres.USER,
              "password",
              TestingLogicalPostgres.PASSWORD));
      node.administer(
          "CREATE CONNECTION builtin AS " + SqlText.string(postgres.connectionJson("postgres")));
      assertThat(
              create(
                  "pg",
                  Map.of(
                      "jdbcUrl",
                      "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/postgres",
                      "driverClass",
                      "org.postgresql.Driver",
                      "secret",
                      "postgres")))
          .endsWith(",2]]");

      String query =
          "SELECT COLUMNS(*)::VARCHAR, typeof(COLUMNS(*)) FROM %s.public.t WHERE c = 'é' AND k = 'ok' AND f > '2024-01-01'";
      assertThat(rows(query.formatted("pg")))
          .contains("infinity")
          .isEqualTo(rows(query.formatted("builtin")));
      assertFails(
          () -> rows("SELECT cash FROM pg.public.lossy"),
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "money");
      assertFails(
          () -> rows("SELECT clock FROM pg.public.lossy"),
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "timetz");
    }
  }

  @Test
  void shouldRunNativeQueriesOnlyIfTheDriverAllowsThemAndRollThemBack() throws Exception {
    TestingNativeQueries erp = new TestingNativeQueries(node, "erp");
    Path rules = folder.resolve("drivers/" + H2 + ".properties");
    assertFails(
        () -> erp.rows("SELECT 1"), ErrorCode.PERMISSION_DENIED, "does not allow native queries");
    Files.writeString(rules, H2_RULES + "native-queries=true");

    erp.assertSameAsTable("public.kinds");
    String sorted = "SELECT id FROM kinds ORDER BY id";
    assertThat(node.run(erp.from(sorted)).status().warnings())
        .singleElement()
        .asString()
        .contains("may ignore the ORDER BY");
    assertThat(node.run(erp.from(sorted + " LIMIT 2")).status().warnings()).isEmpty();
    erp.assertRefused("DELETE FROM kinds", "SELECT 1; DELETE FROM kinds", "SELECT 1) a, (SELECT 2");
    // H2 ignores read-only sessions.
    erp.rows("SELECT id FROM OLD TABLE (DELETE FROM kinds)");
    assertThat(erp.rows("SELECT count(*) AS n FROM kinds")).isEqualTo("[[4]]");
  }
}
