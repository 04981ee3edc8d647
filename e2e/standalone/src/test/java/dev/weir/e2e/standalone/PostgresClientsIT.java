package dev.weir.e2e.standalone;

import static dev.weir.e2e.standalone.PostgresClients.requirePsql;
import static dev.weir.e2e.standalone.PostgresClients.resource;
import static dev.weir.e2e.standalone.PostgresClients.succeed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.weir.build.HostCommand;
import dev.weir.contracts.testing.TestingPostgresDatabase;
import dev.weir.e2e.cluster.build.PythonEnvironment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests unmodified PostgreSQL clients, and their recipes in the documentation. */
@OnFlights
class PostgresClientsIT {
  private static final String PYTHON = "requirements.txt";
  private static final String PASSED = "all steps passed\n";

  @TempDir static Path folder;
  private static RunningWeir weir;
  private static PostgresClients clients;

  @BeforeAll
  static void createTables(RunningWeir running) {
    weir = running;
    clients = new PostgresClients(weir, folder);
    run(
        "CREATE SCHEMA shop",
        "CREATE TABLE shop.orders (customer VARCHAR NOT NULL, id BIGINT, line INTEGER DEFAULT 1,"
            + " amount DECIMAL(12,2), placed TIMESTAMPTZ, sizes INTEGER[], PRIMARY KEY (id, line))",
        "INSERT INTO shop.orders VALUES ('Ada', 1, 1, 12.50, '2026-03-01 09:00:00Z', [38, 40]),"
            + " ('Grace', 2, 1, 99, NULL, NULL)",
        "CREATE VIEW shop.totals AS SELECT customer, sum(amount) AS total FROM shop.orders GROUP BY 1",
        "COMMENT ON SCHEMA shop IS 'The web shop'",
        "COMMENT ON TABLE shop.orders IS 'Order lines'",
        "COMMENT ON COLUMN shop.orders.amount IS 'In euros'");
  }

  @AfterAll
  static void dropTables() {
    run("DROP SCHEMA shop CASCADE");
  }

  @Test
  void shouldDescribeAndCopyWithPsql() throws Exception {
    requirePsql();
    assertThat(clients.bash(clients.recipe("psql")))
        .containsPattern("public +\\| flights +\\| table")
        .contains("\"flights_pkey\" PRIMARY KEY, btree (id)", "ORD,166341");
    assertThat(psql("\\d+ shop.orders", "\\d+ shop.totals", "\\dt+ shop.*", "\\dn+", "\\l", "\\du"))
        .contains(
            "amount|numeric(12,2)|", "In euros", "line|integer||not null|1|", "btree (id, line)")
        .contains("View definition:", "shop|orders|table|weir|permanent|heap||Order lines")
        .contains("shop|weir||The web shop", "weir|weir|UTF8", "admin|Superuser");
    assertThat(
            psql("\\dv shop.*", "\\di shop.*", "\\sv shop.totals", "\\df", "\\dp shop.*", "\\dx"))
        .contains("shop|totals|view", "shop|orders_pkey|index", "CREATE OR REPLACE VIEW");

    Path file = folder.resolve("orders.csv");
    String copied =
        psql(
            "\\copy shop.orders TO '" + file + "' CSV HEADER",
            "CREATE TABLE shop.copied (LIKE shop.orders)",
            "\\copy shop.copied FROM '" + file + "' CSV HEADER",
            "SELECT count(*) AS equal FROM (FROM shop.orders INTERSECT FROM shop.copied)",
            "DROP TABLE shop.copied");
    assertThat(copied).contains("COPY 2", "equal\n2\n");
  }

  @Test
  void shouldListOnlyTheObjectsThatAUserMayRead() {
    requirePsql();
    run(
        "CREATE USER clerk",
        "CREATE ROLE clerks",
        "CREATE ROLE auditors",
        "GRANT SELECT, INSERT ON shop.orders TO ROLE clerks",
        "GRANT SELECT ON shop.orders TO ROLE auditors",
        "GRANT ROLE clerks TO USER clerk");
    try {
      String token = weir.succeed("token", "--user", "clerk").out().strip();
      String names =
          "SELECT string_agg(relname, ' ' ORDER BY relname) FROM pg_class WHERE oid >= 16384";
      String grants =
          "SELECT string_agg(grantee || ':' || privilege_type, ' ' ORDER BY grantee, privilege_type)"
              + " FROM information_schema.role_table_grants"
              + " WHERE table_name = 'orders' AND grantee <> current_user";
      String flights = psql("SELECT 'flights'::regclass::oid").lines().toList().get(1);
      assertThat(psql(names, grants))
          .contains("flights", "totals", "\nauditors:SELECT clerks:INSERT clerks:SELECT\n");

      String seen =
          succeed(
              clients.psql(
                  token,
                  names,
                  grants,
                  "SELECT "
                      + flights
                      + "::regclass, to_regclass('flights'), col_description("
                      + flights
                      + ", 1)",
                  "SELECT current_user, has_table_privilege('shop.orders', 'insert'),"
                      + " has_table_privilege('shop.orders', 'delete'), has_schema_privilege('shop', 'create')"));

      assertThat(seen)
          .contains("\norders orders_pkey\n", "\nclerks:INSERT clerks:SELECT\n")
          .contains("\n" + flights + "||\n", "\nclerk|t|f|f\n");
      assertThat(clients.psql(token, "SELECT 'flights'::regclass").err())
          .contains("relation \"flights\" does not exist");
      run("REVOKE ROLE clerks FROM USER clerk");
      assertThat(succeed(clients.psql(token, names))).doesNotContain("orders");
    } finally {
      run("DROP USER clerk", "DROP ROLE clerks", "DROP ROLE auditors");
    }
  }

  @Test
  void shouldServeJdbc() throws Exception {
    assertThat(clients.java(clients.recipe("PostgreSQL JDBC driver"))).isEqualTo("ORD 166341\n");
  }

  @ParameterizedTest
  @CsvSource({
    "psycopg, psycopg",
    "asyncpg, asyncpg",
    "sqlalchemy, SQLAlchemy and pandas",
    "odbc, ODBC"
  })
  void shouldServePython(String client, String heading) throws Exception {
    assumeTrue(
        !client.equals("odbc")
            || HostCommand.of("odbcinst", "-q", "-d", "-n", "PostgreSQL Unicode").succeeds(),
        "NOT TESTED: there is no psqlODBC here (Debian: apt-get install unixodbc odbc-postgresql)");
    assertThat(clients.python(PYTHON, clients.recipe(heading))).contains("ORD", "166341");
    assertThat(clients.python(PYTHON, resource("postgres_session.py"), client)).endsWith(PASSED);
  }

  @ParameterizedTest
  @Tag("long") // installs Ibis
  @CsvSource({"adbc, ADBC PostgreSQL driver", "ibis, Ibis"})
  void shouldServeArrowClients(String client, String heading) throws Exception {
    String requirements = "arrow-requirements.txt";
    assertThat(clients.python(requirements, clients.recipe(heading))).contains("ORD", "166341");
    assertThat(clients.python(requirements, resource("postgres_session.py"), client))
        .endsWith(PASSED);
  }

  @ParameterizedTest
  @Tag("long") // installs dlt and SQLMesh
  @ValueSource(strings = {"alembic", "dlt", "sqlmesh"})
  void shouldServePipelinesWithTheirDefaults(String tool, @TempDir Path project) throws Exception {
    assertThat(
            clients.python(
                "pipeline-requirements.txt",
                resource("pipeline_session.py"),
                tool,
                project.toString()))
        .endsWith(PASSED);
  }

  @Test
  @Tag("long") // starts PostgreSQL
  void shouldServePostgresFdw() throws Exception {
    requirePsql();
    try (TestingPostgresDatabase local = TestingPostgresDatabase.create()) {
      assertThat(
              inPostgres(
                  local,
                  clients.recipe("postgres_fdw").replace("TOKEN", weir.token()),
                  "IMPORT FOREIGN SCHEMA shop FROM SERVER weir INTO public",
                  "SELECT customer, amount, sizes FROM orders WHERE id = 1 AND customer LIKE 'A%'",
                  "SELECT total FROM totals JOIN orders USING (customer) WHERE id = 2",
                  "SELECT (SELECT customer FROM orders WHERE id = n) FROM generate_series(1, 2) n",
                  "SELECT customer AS halved FROM orders WHERE id / 2 = 0",
                  "SELECT count(*) AS fetched FROM (SELECT id FROM flights LIMIT 250) AS some_rows"))
          .contains("ORD|166341", "Ada|12.50|{38,40}", "total\n99.00", "customer\nAda\nGrace")
          .contains("halved\nAda", "fetched\n250");
    }
  }

  @Test
  void shouldServeNodePostgres() throws Exception {
    String catalog =
        """
        const columns = await client.query({ name: 'columns', values: ['shop.orders'], text:
          'SELECT attname FROM pg_attribute WHERE attrelid = $1::regclass AND attnum > 0 ORDER BY attnum' });
        const first = await client.query('SELECT * FROM shop.orders WHERE id = $1', [1]);
        console.log(columns.rows.map((row) => row.attname).join(), JSON.stringify(first.rows));
        await client.end();
        """;
    assertThat(
            clients.node(clients.recipe("node-postgres").replace("await client.end();", catalog)))
        .contains("origin: 'ORD', flights: '166341'", "customer,id,line,amount,placed,sizes")
        .contains("\"amount\":\"12.50\",\"placed\":\"2026-03-01T09:00:00.000Z\",\"sizes\":[38,40]");
  }

  @Test
  @Tag("long") // starts PostgreSQL
  void shouldDumpTablesThatPostgresRestores() throws Exception {
    requirePsql();
    assertThat(clients.bash(clients.recipe("pg_dump"))).contains("CREATE TABLE public.flights");
    try (TestingPostgresDatabase target = TestingPostgresDatabase.create()) {
      String dump = "PGPASSWORD=$WEIR_TOKEN pg_dump -O -x -n shop -h 127.0.0.1 -U token weir -p ";
      Path file = folder.resolve("shop.sql");
      clients.bash(dump + weir.postgresPort() + " -f " + file);

      assertThat(
              inPostgres(
                  target,
                  "\\i " + file,
                  "SELECT * FROM shop.totals ORDER BY 1",
                  "SELECT sizes, obj_description('shop.orders'::regclass) FROM shop.orders",
                  "SELECT pg_get_indexdef('shop.orders_pkey'::regclass)"))
          .contains("Ada|12.50\nGrace|99.00", "{38,40}|Order lines", "(id, line)");
    }
  }

  @Test
  @Tag("long") // starts PostgreSQL
  void shouldDumpSequencesAndForeignKeys() throws Exception {
    requirePsql();
    Stream.of(
            "CREATE NAMESPACE billing",
            "CREATE SEQUENCE billing.numbers START 100",
            "CREATE TABLE billing.bills (id SERIAL PRIMARY KEY, line BIGINT GENERATED ALWAYS AS IDENTITY (START WITH 10), n INT DEFAULT nextval('billing.numbers'))",
            "CREATE TABLE billing.payments (bill INT REFERENCES billing.bills (id))",
            "INSERT INTO billing.bills DEFAULT VALUES")
        .forEach(weir.api()::succeed);
    try (TestingPostgresDatabase target = TestingPostgresDatabase.create()) {
      Path file = folder.resolve("billing.sql");
      clients.bash(
          "PGPASSWORD=$WEIR_TOKEN pg_dump -O -x -n billing -h 127.0.0.1 -U token postgres -p %s -f %s"
              .formatted(weir.postgresPort(), file));

      assertThat(
              inPostgres(
                  target,
                  "\\i " + file,
                  "INSERT INTO billing.bills DEFAULT VALUES RETURNING *",
                  "SELECT conname FROM pg_constraint WHERE contype = 'f'"))
          .contains("2|11|101", "payments_bill_fkey");
    } finally {
      weir.api().succeed("DROP NAMESPACE billing CASCADE");
    }
  }

  @Test
  @Tag("long") // installs and starts Superset
  void shouldDrawAChartInSuperset() throws Exception {
    Optional<String> chromium =
        Stream.of("chromium-headless-shell", "chromium").filter(HostCommand::exists).findFirst();
    assumeTrue(chromium.isPresent(), "NOT TESTED: there is no Chromium for Superset");
    // Superset pins releases of NumPy, pandas and PyArrow that have no wheels for a current Python.
    Path python = PythonEnvironment.python("python3.11", resource("superset-requirements.txt"));
    String output =
        clients.python(
            python,
            resource("superset_session.py"),
            Files.createDirectory(folder.resolve("superset")).toString(),
            chromium.orElseThrow(),
            clients.recipe("Apache Superset").strip().replace("TOKEN", weir.token()));
    assertThat(output).endsWith(PASSED);
  }

  private static String inPostgres(TestingPostgresDatabase database, String... commands) {
    String url = "postgresql://postgres@127.0.0.1:" + database.port() + "/" + database.name();
    return succeed(clients.psqlAt(url, "postgres", commands));
  }

  private static String psql(String... commands) {
    return succeed(clients.psql(weir.token(), commands));
  }

  private static void run(String... statements) {
    for (String statement : statements) {
      weir.api().succeed(statement);
    }
  }
}
