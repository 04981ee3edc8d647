package dev.weir.engine.protocol.postgres.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.PostgresConfig;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.protocol.postgres.TestingPostgresServer;
import dev.weir.engine.testing.TestingNode;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the emulated catalog with a real PostgreSQL that has the same tables, through pgjdbc.
 */
@Timeout(300)
class SystemCatalogIT {
  private static final long METADATA_BYTES = 1 << 20;

  /** The columns of JDBC metadata that hold the name of the database or a size. */
  private static final Set<String> IGNORED_COLUMNS =
      Set.of("table_cat", "table_catalog", "cardinality", "pages");

  @TempDir static Path folder;
  private static TestingNode node;
  private static SystemCatalog catalog;
  private static TestingPostgresServer server;
  private static EmbeddedPostgres reference;
  private static Connection weir;
  private static Connection postgres;

  private interface Call {
    ResultSet on(DatabaseMetaData metadata) throws SQLException;
  }

  @BeforeAll
  static void start() throws Exception {
    node = TestingNode.withStatements(folder);
    catalog =
        new SystemCatalog(
            node.gateway(),
            node.warehouse().meta().stub(),
            new IcebergMetadataCache(node.warehouse().io(), METADATA_BYTES),
            node.node().allocator());
    server = new TestingPostgresServer(node, PostgresConfig.defaults(0), catalog::before);
    reference = EmbeddedPostgres.builder().setLocaleConfig("locale", "C").start();
    weir = server.connect();
    postgres = reference.getPostgresDatabase().getConnection();
    for (String sql : resource("schema.sql").split(";\n", -1)) {
      node.administer(sql);
      execute(postgres, sql);
    }
    execute(weir, "SET search_path = shop");
    execute(postgres, "SET search_path = shop");
  }

  @AfterAll
  static void stop() throws Exception {
    weir.close();
    postgres.close();
    reference.close();
    server.close();
    catalog.close();
    node.close();
  }

  static Stream<Named<String>> queries() throws IOException {
    return Stream.of(resource("queries.sql").split("\n\n"))
        .skip(1)
        .map(sql -> Named.of(sql.lines().findFirst().orElseThrow(), sql));
  }

  @ParameterizedTest
  @MethodSource("queries")
  void shouldReturnTheSameResultAsPostgres(String sql) throws SQLException {
    assertThat(query(weir, sql)).isEqualTo(query(postgres, sql));
  }

  static Stream<String> lookups() throws IOException {
    return Stream.of(resource("lookups.sql").split("\n\n")).skip(1);
  }

  @ParameterizedTest
  @MethodSource("lookups")
  void shouldLoadOnlyTheRelationsThatAQuerySelects(String sql) throws SQLException {
    String selected =
        catalog
            .find(sql, SqlDialect.DUCKDB)
            .orElseThrow()
            .select(List.of())
            .map(
                each ->
                    Stream.of(each.names(), each.patterns(), each.oids())
                        .flatMap(values -> values.stream().map(String::valueOf))
                        .sorted()
                        .collect(Collectors.joining(" ")))
            .orElse("*");

    assertThat(sql).startsWith("-- " + selected + "\n");
    assertThat(query(weir, sql)).isEqualTo(query(postgres, sql));
  }

  @Test
  void shouldDescribeConstraintsAndIndexesLikePostgres() throws SQLException {
    for (String sql :
        List.of(
            "CREATE TABLE shop.owners (id INT PRIMARY KEY, a INT CHECK (a > 0), b INT, UNIQUE (b, a))",
            "CREATE TABLE shop.pets (x INT, y INT, FOREIGN KEY (x, y) REFERENCES shop.owners (a, b) ON DELETE RESTRICT)",
            "CREATE INDEX by_b ON shop.owners (b, id)")) {
      node.administer(sql);
      execute(postgres, sql);
    }
    try {
      for (String sql :
          List.of(
              "SELECT conname, contype, conkey, confkey, confdeltype, conindid::regclass::text, pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'pets'::regclass",
              "SELECT conname, contype, conkey FROM pg_constraint WHERE conrelid = 'owners'::regclass AND contype <> 'n' ORDER BY 1",
              "SELECT t.relname FROM pg_constraint c JOIN pg_class t ON t.oid = c.confrelid WHERE c.conrelid = 'pets'::regclass",
              "SELECT relhastriggers FROM pg_class WHERE relname = 'pets'",
              "SELECT relkind, pg_get_indexdef(oid) FROM pg_class WHERE relname = 'by_b'",
              "SELECT indexdef FROM pg_indexes WHERE tablename = 'owners' ORDER BY 1",
              "SELECT column_name, ordinal_position, position_in_unique_constraint FROM information_schema.key_column_usage WHERE table_name = 'pets' ORDER BY 1",
              "SELECT constraint_name FROM information_schema.constraint_column_usage WHERE table_name = 'owners' AND column_name = 'a' ORDER BY 1",
              "SELECT unique_constraint_name, delete_rule FROM information_schema.referential_constraints WHERE constraint_name = 'pets_x_y_fkey'")) {
        assertThat(query(weir, sql)).as(sql).hasSizeGreaterThan(1).isEqualTo(query(postgres, sql));
      }
      try (ResultSet keys = weir.getMetaData().getExportedKeys(null, "shop", "owners")) {
        assertThat(keys.next()).isTrue();
        assertThat(keys.getString("FKCOLUMN_NAME") + keys.getString("PKCOLUMN_NAME"))
            .isEqualTo("xa");
      }
    } finally {
      for (String sql : List.of("DROP TABLE shop.pets", "DROP TABLE shop.owners")) {
        node.administer(sql);
        execute(postgres, sql);
      }
    }
  }

  @Test
  void shouldDescribeSequencesLikePostgres() throws SQLException {
    for (String sql :
        List.of(
            "CREATE SEQUENCE shop.\"Down\" AS smallint INCREMENT -2 CYCLE",
            "CREATE TABLE \"Back-Office\".\"Down\" (n INT)",
            "CREATE TABLE shop.bills (a SERIAL, b BIGINT GENERATED ALWAYS AS IDENTITY (START WITH 5), c INT DEFAULT nextval('shop.\"Down\"'))")) {
      node.administer(sql);
      execute(postgres, sql);
    }
    String ofColumns =
        "SELECT attidentity, (SELECT seqstart FROM pg_sequence WHERE seqrelid = CAST(CAST(pg_get_serial_sequence(CAST(CAST(a.attrelid AS REGCLASS) AS TEXT), a.attname) AS REGCLASS) AS OID)) AS first FROM pg_attribute a WHERE attrelid = 'bills'::regclass AND attnum > 0 ORDER BY attnum";
    try {
      for (String sql :
          List.of(
              ofColumns,
              "SELECT relkind, pg_table_is_visible(oid), has_sequence_privilege(oid, 'SELECT') FROM pg_class WHERE relname = 'Down' AND relkind = 'S'",
              "SELECT relkind FROM pg_class WHERE relname = 'bills_a_seq'",
              "SELECT seqtypid, seqstart, seqmin, seqmax, seqcycle FROM pg_sequence ORDER BY 1",
              "SELECT column_default FROM information_schema.columns WHERE table_name = 'bills' ORDER BY 1",
              "SELECT adnum, refobjid::regclass::text AS used FROM pg_depend JOIN pg_attrdef d ON d.oid = objid WHERE deptype = 'n' ORDER BY 1",
              "SELECT deptype FROM pg_depend WHERE refobjid = 'shop.\"Down\"'::regclass",
              "SELECT sequencename, increment_by FROM pg_sequences ORDER BY 1",
              "SELECT sequence_name, data_type, maximum_value FROM information_schema.sequences ORDER BY 1",
              "SELECT relname, refobjsubid, deptype FROM pg_depend JOIN pg_class c ON c.oid = objid WHERE refobjid = 'bills'::regclass ORDER BY 1",
              "SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'bills'::regclass ORDER BY adnum")) {
        assertThat(query(weir, sql)).as(sql).hasSizeGreaterThan(1).isEqualTo(query(postgres, sql));
      }
      assertThat(catalog.find(ofColumns, SqlDialect.DUCKDB).orElseThrow().select(List.of()))
          .isPresent();
    } finally {
      for (String sql :
          List.of(
              "DROP TABLE shop.bills",
              "DROP TABLE \"Back-Office\".\"Down\"",
              "DROP SEQUENCE shop.\"Down\"")) {
        node.administer(sql);
        execute(postgres, sql);
      }
    }
  }

  @Test
  void shouldDescribeSizedColumnsLikePostgres() throws SQLException {
    String create =
        "CREATE TABLE shop.sized (a varchar(3), b char, c timestamp(0), d timestamp(3) with time zone, e time(1))";
    try (Connection dialect =
        DriverManager.getConnection(
            "jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres",
            "ada",
            TestingPostgresServer.ADA)) {
      execute(dialect, create);
      execute(postgres, create);
      for (String sql :
          List.of(
              "SELECT data_type, character_maximum_length, datetime_precision FROM information_schema.columns WHERE table_name = 'sized' ORDER BY ordinal_position",
              "SELECT format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = 'sized'::regclass AND attnum > 0 ORDER BY attnum")) {
        assertThat(query(weir, sql)).as(sql).isEqualTo(query(postgres, sql));
      }
    } finally {
      node.administer("DROP TABLE shop.sized");
      execute(postgres, "DROP TABLE shop.sized");
    }
  }

  @Test
  void shouldFindARelationByAnOidThatAnotherGatewayReported() throws SQLException {
    node.administer("CREATE TABLE \"Back-Office\".unseen (id INTEGER PRIMARY KEY)");
    try {
      long oid = CatalogContents.oid("index Back-Office.unseen_pkey", new HashSet<>());
      String sql = "SELECT indrelid::regclass FROM pg_index WHERE indexrelid = " + oid;

      assertThat(query(weir, sql).getLast()).containsExactly("\"Back-Office\".unseen");
      assertThat(query(weir, sql).getLast()).containsExactly("\"Back-Office\".unseen");
    } finally {
      node.administer("DROP TABLE \"Back-Office\".unseen");
    }
  }

  static Stream<Named<Call>> metadataCalls() {
    String[] types = {"TABLE", "VIEW"};
    return Stream.of(
        Named.of("schemas", metadata -> metadata.getSchemas(null, "%o_")),
        Named.of("tables", metadata -> metadata.getTables(null, null, "%", types)),
        Named.of("columns", metadata -> metadata.getColumns(null, "shop", "order%", null)),
        Named.of("quoted", metadata -> metadata.getColumns(null, "Back-Office", "It's%", null)),
        Named.of("key", metadata -> metadata.getPrimaryKeys(null, "shop", "orders")),
        Named.of("row", metadata -> metadata.getBestRowIdentifier(null, "shop", "orders", 0, true)),
        Named.of("index", metadata -> metadata.getIndexInfo(null, "shop", "orders", false, true)),
        Named.of("imported", metadata -> metadata.getImportedKeys(null, "shop", "orders")),
        Named.of("exported", metadata -> metadata.getExportedKeys(null, "shop", "orders")),
        Named.of("functions", metadata -> metadata.getFunctions(null, "shop", "%")),
        Named.of("procedures", metadata -> metadata.getProcedures(null, "shop", "%")),
        Named.of("types", metadata -> metadata.getUDTs(null, "shop", "missing", null)));
  }

  @ParameterizedTest
  @MethodSource("metadataCalls")
  void shouldReturnTheSameMetadataAsPostgres(Call call) throws SQLException {
    assertThat(rows(call.on(weir.getMetaData()))).isEqualTo(rows(call.on(postgres.getMetaData())));
  }

  @Test
  void shouldDescribeTheServer() throws SQLException {
    DatabaseMetaData metadata = weir.getMetaData();

    assertThat(rows(metadata.getCatalogs())).hasSize(2);
    assertThat(rows(metadata.getTypeInfo()).toString()).contains("int8", "timestamptz");
    assertThat(rows(metadata.getTablePrivileges(null, "shop", "orders")).toString())
        .contains("SELECT");
    assertThat(metadata.getSQLKeywords()).contains("qualify");
    assertThat(metadata.getMaxTableNameLength()).isEqualTo(63);
    assertThat(metadata.getDefaultTransactionIsolation())
        .isEqualTo(Connection.TRANSACTION_READ_COMMITTED);
    assertThat(weir.getSchema()).isEqualTo("shop");
    assertThat(query(weir, "SELECT version(), current_user, current_database()").getLast())
        .containsExactly("PostgreSQL 15.0 (Weir)", "ada", "weir");
  }

  @Test
  void shouldPrintAndCompareFunctionsByName() throws SQLException {
    assertThat(query(weir, "SELECT * FROM pg_type WHERE typinput = 'int4in'").getLast())
        .contains("int4", "int4recv");
    try (PreparedStatement statement = weir.prepareStatement("SELECT typsend FROM pg_type")) {
      assertThat(statement.getMetaData().getColumnTypeName(1)).isEqualTo("text");
    }
  }

  @Test
  void shouldCallTheDefaultNamespacePublicInDatabasePostgres() throws SQLException {
    node.administer("CREATE SCHEMA IF NOT EXISTS \"default\"");
    node.administer("CREATE SCHEMA public");
    node.administer("CREATE TABLE \"default\".shown (id INTEGER PRIMARY KEY)");
    node.administer("CREATE TABLE public.hidden (id INTEGER)");
    String url = "jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres";
    try (Connection connection =
        DriverManager.getConnection(url, "ada", TestingPostgresServer.ADA)) {
      String tables =
          "SELECT table_catalog AS name, table_schema, table_name FROM postgres.information_schema.tables"
              + " WHERE table_schema IN ('public', 'default')";
      String names =
          "SELECT current_database(), current_schema(), 'postgres.public.shown'::regclass,"
              + " to_regclass('\"default\".shown'), to_regclass('public.hidden'), datname"
              + " FROM pg_database";

      assertThat(query(connection, tables))
          .hasSize(2)
          .contains(List.of("postgres", "public", "shown"));
      assertThat(query(connection, names).getLast())
          .containsExactly("postgres", "public", "shown", "shown", "null", "postgres");
    } finally {
      node.administer("DROP TABLE \"default\".shown, public.hidden");
      node.administer("DROP SCHEMA public");
    }
  }

  @Test
  void shouldCreateEverySystemRelation() throws SQLException {
    String all =
        SystemRelations.all().stream()
            .map(relation -> "SELECT count(*) FROM " + relation.name())
            .collect(Collectors.joining(" UNION ALL "))
            // The meta service of this test has no roles.
            .replaceAll("\\.\\w+_(privileges|grants)", ".tables");

    assertThat(query(weir, all)).hasSize(1 + SystemRelations.all().size());
  }

  @Test
  void shouldAcceptTheSettingsOfPgDumpOnlyWhereTheyHold() throws SQLException {
    try (Connection admin = server.connect();
        Connection other =
            DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + server.port() + "/weir",
                "bob",
                TestingPostgresServer.BOB)) {
      execute(
          admin,
          """
          SET synchronize_seqscans TO off; SET row_security = off; SET xmloption = content;
          SET check_function_bodies = false; SET default_tablespace = '';
          SET default_table_access_method = heap; SELECT pg_advisory_unlock_all()""");
      execute(other, "SET row_security = on");

      assertThatThrownBy(() -> execute(other, "SET row_security = false"))
          .hasMessageContaining("only an administrator");
      assertThatThrownBy(() -> execute(admin, "SET default_tablespace = fast"))
          .hasMessageContaining("unsupported value");
    }
  }

  @Test
  void shouldChangeASettingOnlyWhenTheStatementRuns() throws SQLException {
    try (Connection connection = server.connect();
        PreparedStatement set =
            connection.prepareStatement("SELECT set_config('application_name', ?, false)")) {
      set.setString(1, "it's me");
      assertThat(set.getMetaData().getColumnLabel(1)).isEqualTo("set_config");
      assertThat(query(connection, "SHOW application_name").getLast()).doesNotContain("it's me");

      set.execute();

      assertThat(query(connection, "SHOW application_name").getLast()).containsExactly("it's me");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SELECT 'missing'::regclass                                 | 42P01 | "missing" does not exist
          SELECT * FROM pg_catalog.pg_authid                         | 42P01 | does not exist
          SELECT missing FROM pg_class                               | 42703 | missing
          SELECT current_setting('memory_limit')                     | 42704 | unrecognized
          SELECT has_table_privilege('bob', 'orders', 'select')      | 0A000 | another role
          LOCK TABLE orders IN ACCESS SHARE MODE                     | 0A000 | REPEATABLE READ
          SELECT (1 FROM pg_class                                    | 42601 | syntax error
          SELECT * FROM pg_class, read_text('secret')                | 42883 | not allowed
          SELECT * FROM pg_class, duckdb_tables()                    | 42883 | not allowed
          SELECT system.main.current_setting('threads') FROM pg_am   | 42883 | not allowed
          SELECT weir_call('1', 'user') FROM pg_am                   | 42883 | does not exist
          SELECT * FROM pg_am, weir_relations                        | 42P01 | weir_relations
          """)
  void shouldRefuse(String sql, String state, String message) {
    assertThatThrownBy(() -> query(weir, sql))
        .hasMessageContaining(message)
        .extracting("SQLState")
        .isEqualTo(state);
  }

  @Test
  void shouldRefuseDeepNesting() {
    assertThatThrownBy(() -> query(weir, "SELECT oid" + "::oid".repeat(500) + " FROM pg_am"))
        .hasMessageContaining("nested too deeply");
  }

  @Test
  void shouldStopAQueryAtItsTimeoutAndRecordIt() throws SQLException {
    String endless = "SELECT sum(hash(range)) FROM pg_am, range(1000000000000)";
    try (Connection connection = server.connect()) {
      execute(connection, "SET statement_timeout = 300");

      assertThatThrownBy(() -> query(connection, endless))
          .extracting("SQLState")
          .isEqualTo("57014");
    }
    Caller admin = TestingCallers.admin("default", "ada", "Ada");
    assertThat(node.gateway().history(admin, 10)).anyMatch(query -> query.sql().equals(endless));
    assertThat(query(weir, "SELECT count(*) FROM pg_am").getLast()).containsExactly("2");
  }

  @Test
  void shouldLeaveOtherQueriesToTheEngine() throws SQLException {
    assertThat(query(weir, "SELECT 1 / 2 AS version").getLast()).containsExactly("0.5");
    assertThat(query(weir, "SELECT count(*) AS user FROM orders, pg_class").getLast())
        .containsExactly("0");
  }

  @Test
  void shouldReturnTheSameUserAsTheEngine() throws SQLException {
    assertThat(query(weir, "SELECT current_user FROM (SELECT count(*) FROM orders)").getLast())
        .isEqualTo(query(weir, "SELECT current_user").getLast());
  }

  @Test
  void shouldTerminateAnotherConnectionOfTheCaller() throws SQLException {
    try (Connection other = server.connect()) {
      String process = query(other, "SELECT pg_backend_pid()").getLast().getFirst();

      assertThat(query(weir, "SELECT pg_terminate_backend(" + process + ")").getLast())
          .containsExactly("t");

      assertThatThrownBy(() -> query(other, "SELECT 1")).isInstanceOf(SQLException.class);
    }
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static List<List<String>> query(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return rows(statement.executeQuery(sql));
    }
  }

  /** Returns the column names, followed by the rows as text. */
  private static List<List<String>> rows(ResultSet result) throws SQLException {
    try (result) {
      List<String> names = new ArrayList<>();
      for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
        names.add(result.getMetaData().getColumnLabel(i));
      }
      List<List<String>> rows = new ArrayList<>(List.of(names));
      while (result.next()) {
        List<String> row = new ArrayList<>();
        for (String name : names) {
          boolean ignored = IGNORED_COLUMNS.contains(name.toLowerCase(Locale.ROOT));
          row.add(ignored ? "" : String.valueOf(result.getString(row.size() + 1)));
        }
        rows.add(row);
      }
      return rows;
    }
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = SystemCatalogIT.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
