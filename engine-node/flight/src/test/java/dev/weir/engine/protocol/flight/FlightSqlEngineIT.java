package dev.weir.engine.protocol.flight;

import static org.apache.iceberg.types.Types.NestedField.optional;
import static org.apache.iceberg.types.Types.NestedField.required;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.FlightConfig;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.resolve.MetaClient;
import dev.weir.engine.gateway.SqlGateway;
import dev.weir.engine.testing.TestingNode;
import io.grpc.Context;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Date;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.arrow.flight.CallOption;
import org.apache.arrow.flight.FlightClient;
import org.apache.arrow.flight.FlightInfo;
import org.apache.arrow.flight.FlightStream;
import org.apache.arrow.flight.Location;
import org.apache.arrow.flight.auth2.BearerCredentialWriter;
import org.apache.arrow.flight.grpc.CredentialCallOption;
import org.apache.arrow.flight.sql.FlightSqlClient;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the Flight SQL server with the real gateway and catalog tables. */
@Timeout(120)
class FlightSqlEngineIT {
  private static final long METADATA_BYTES = 1 << 20;
  private static final Caller ADMIN = TestingCallers.admin("default", "admin", "Admin");
  private static final CallOption TOKEN = new CredentialCallOption(new BearerCredentialWriter("x"));

  @TempDir static Path folder;
  private static TestingNode node;
  private static FlightSqlServer server;

  @BeforeAll
  static void start() throws Exception {
    node = TestingNode.withStatements(folder);
    node.warehouse()
        .table(
            "t", required(1, "id", Types.LongType.get()), optional(2, "s", Types.StringType.get()));
    node.warehouse().insert("t", "VALUES (1::BIGINT, 'a'), (2, 'b'), (3, NULL)");
    server =
        FlightSqlServer.start(
            FlightConfig.defaults(0),
            node.gateway(),
            new MetaRelationCatalog(
                new MetaClient(node.warehouse().meta().stub()),
                new IcebergMetadataCache(node.warehouse().io(), METADATA_BYTES)),
            node.uploads(),
            null,
            token -> ADMIN,
            node.node().allocator(),
            "0-test");
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
    node.close();
  }

  @Test
  void shouldQueryATableOfTheCatalog() throws Exception {
    try (Connection connection = connect();
        PreparedStatement statement =
            connection.prepareStatement("SELECT s FROM t WHERE id = ? ORDER BY 1")) {
      // When
      statement.setLong(1, 2);

      // Then
      assertThat(column(statement.executeQuery(), "s")).containsExactly("b");
    }
  }

  @Test
  void shouldListTheTablesAndColumnsOfTheCatalog() throws Exception {
    try (Connection connection = connect()) {
      // When / Then
      assertThat(
              column(connection.getMetaData().getTables(null, "default", "t", null), "TABLE_NAME"))
          .containsExactly("t");
      assertThat(
              column(connection.getMetaData().getColumns(null, "default", "t", null), "TYPE_NAME"))
          .containsExactly("BIGINT", "VARCHAR");
    }
  }

  @Test
  void shouldReportARetryableErrorWhenTheGatewayStops() throws Exception {
    SqlGateway gateway = (SqlGateway) node.gateway();
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ExecutorService client = Executors.newSingleThreadExecutor()) {
      // Given
      Future<Boolean> query =
          client.submit(
              () -> statement.executeQuery("SELECT count(*) FROM range(100000000000)").next());

      // When
      while (!query.isDone()) {
        gateway.abortRunning();
        Thread.sleep(20);
      }

      // Then
      assertThatThrownBy(query::get).hasMessageContaining("UNAVAILABLE: the node is shutting down");
    }
  }

  @Test
  void shouldFreeTheSlotsOfStalledStreamsAndStillReturnAllRows() throws Exception {
    List<FlightStream> streams = new ArrayList<>();
    try (BufferAllocator allocator = new RootAllocator();
        FlightSqlClient client = connect(allocator)) {
      // Given an unread stream in each slot
      for (int i = 0; i < 4; i++) {
        FlightInfo info =
            client.execute("SELECT range, repeat('" + i + "', 100) FROM range(500000)", TOKEN);
        streams.add(client.getStream(info.getEndpoints().getFirst().getTicket(), TOKEN));
        assertThat(streams.getLast().getSchema().getFields()).hasSize(2);
      }

      // When
      QueryHandle other = node.run("SELECT count(*) FROM range(77)");

      // Then
      assertThat(TestingNode.json(other)).isEqualTo("[[77]]");
      assertThat(((SqlGateway) node.gateway()).running()).isEqualTo(4);
      for (FlightStream stream : streams) {
        try (stream) {
          long count = 0;
          while (stream.next()) {
            assertThat(stream.getRoot().getVector(0).getObject(0)).isEqualTo(count);
            count += stream.getRoot().getRowCount();
          }
          assertThat(count).isEqualTo(500_000);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldCancelTheUpdateOfAClientThatLeaves(boolean sentAsQuery) throws Exception {
    String sql = "CREATE TABLE abandoned AS SELECT count(*) AS n FROM range(1000000000000000)";
    try (BufferAllocator allocator = new RootAllocator();
        FlightSqlClient client = connect(allocator);
        ExecutorService thread = Executors.newSingleThreadExecutor();
        Context.CancellableContext call = Context.current().withCancellation()) {
      Callable<Object> update =
          () -> sentAsQuery ? client.execute(sql, TOKEN) : client.executeUpdate(sql, TOKEN);
      var unused = thread.submit(call.wrap(update));
      QueryStatus running;
      do {
        Thread.sleep(5);
        running = Iterables.getFirst(node.gateway().history(ADMIN, 1), null);
      } while (running == null || !running.sql().equals(sql) || running.state().isFinal());

      call.cancel(null);

      assertThat(node.gateway().find(running.id(), ADMIN).orElseThrow().await().state())
          .isEqualTo(QueryState.CANCELLED);
    }
  }

  @Test
  void shouldRunShowAndDescribe() throws Exception {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      // When / Then
      assertThat(column(statement.executeQuery("SHOW TABLES"), "name")).contains("t");
      assertThat(column(statement.executeQuery("DESCRIBE t"), "name")).containsExactly("id", "s");
    }
  }

  @Test
  void shouldStreamResultLargerThanSpoolLimit() throws Exception {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT range AS i FROM range(2000000)")) {
      // When
      long sum = 0;
      while (rows.next()) {
        sum += rows.getLong(1);
      }

      // Then
      assertThat(sum).isEqualTo(2_000_000L * 1_999_999 / 2);
    }
  }

  @Test
  void shouldReportUnknownTable() throws Exception {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      // When / Then
      assertThatThrownBy(() -> statement.executeQuery("SELECT * FROM nowhere"))
          .hasStackTraceContaining("TABLE_NOT_FOUND")
          .hasStackTraceContaining("nowhere");
    }
  }

  @Test
  void shouldRejectOversizedStatementAndTooManyColumns() throws Exception {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      assertThatThrownBy(
              () -> statement.executeQuery("SELECT '" + "x".repeat(10_000_000) + "' AS x"))
          .hasStackTraceContaining("STATEMENT_TOO_LARGE");
      assertThatThrownBy(() -> statement.executeQuery("SELECT " + "1,".repeat(9_999) + "1"))
          .hasStackTraceContaining("TOO_MANY_COLUMNS");

      // Then the connection is still usable
      assertThat(column(statement.executeQuery("SELECT 1 AS one"), "one")).containsExactly("1");
    }
  }

  @Test
  void shouldWriteParametersOfEveryType() throws Exception {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      // Given
      statement.executeUpdate(
          "CREATE TABLE kinds (id INTEGER PRIMARY KEY, n DECIMAL(9,2), wide DECIMAL(20,3), f FLOAT,"
              + " t TIME, moment TIMESTAMP, day DATE, b BLOB, u UUID, ok BOOLEAN, none VARCHAR)");
      UUID uuid = UUID.randomUUID();

      // When
      try (PreparedStatement insert =
          connection.prepareStatement(
              "INSERT INTO kinds VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")) {
        assertThat(insert.getParameterMetaData().getParameterCount()).isEqualTo(11);
        insert.setInt(1, 7);
        insert.setBigDecimal(2, new BigDecimal("12.5"));
        insert.setBigDecimal(3, new BigDecimal("12345678901234567.125"));
        insert.setDouble(4, 1.5);
        insert.setTime(5, Time.valueOf("10:00:00"));
        insert.setTimestamp(6, Timestamp.valueOf("2024-05-06 07:08:09.123"));
        insert.setDate(7, Date.valueOf("2024-02-29"));
        insert.setBytes(8, new byte[] {1, 0, (byte) 255});
        insert.setString(9, uuid.toString());
        insert.setBoolean(10, true);
        insert.setNull(11, java.sql.Types.VARCHAR);
        assertThat(insert.executeUpdate()).isEqualTo(1);
      }

      // Then
      assertThat(
              column(
                  statement.executeQuery(
                      "SELECT concat_ws('|', id, n, wide, f, t, moment, day, hex(b), u, ok, none IS"
                          + " NULL) AS line FROM kinds"),
                  "line"))
          .containsExactly(
              "7|12.50|12345678901234567.125|1.5|10:00:00|2024-05-06"
                  + " 07:08:09.123|2024-02-29|0100FF|"
                  + uuid
                  + "|true|true");

      // When
      try (PreparedStatement update =
          connection.prepareStatement(
              "UPDATE kinds SET n = n + ?::DECIMAL(9, 2), none = ? WHERE id = ?")) {
        update.setDouble(1, 1.25);
        update.setString(2, "it's");
        update.setLong(3, 7);
        assertThat(update.executeUpdate()).isEqualTo(1);
      }

      // Then
      try (PreparedStatement delete =
          connection.prepareStatement("DELETE FROM kinds WHERE n = ? AND none = ?")) {
        delete.setBigDecimal(1, new BigDecimal("13.75"));
        delete.setString(2, "it's");
        assertThat(delete.executeUpdate()).isEqualTo(1);
      }
    }
  }

  @Test
  void shouldCommitABatchOnce() throws Exception {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      // Given
      statement.executeUpdate("CREATE TABLE many (id BIGINT PRIMARY KEY, name VARCHAR)");

      // When
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO many (name, id) VALUES (lower(?), ?)")) {
        for (int i = 0; i < 10_000; i++) {
          insert.setString(1, i == 5 ? null : "N" + i);
          insert.setLong(2, i);
          insert.addBatch();
        }
        insert.executeBatch();
      }

      // Then
      assertThat(snapshots("many")).isEqualTo(1);
      assertThat(
              column(
                  statement.executeQuery(
                      "SELECT count(*) || ' ' || count(name) || ' ' || max(name) AS line FROM"
                          + " many"),
                  "line"))
          .containsExactly("10000 9999 n9999");

      // When
      try (PreparedStatement update =
              connection.prepareStatement("UPDATE many SET name = ? WHERE id = ?");
          PreparedStatement delete = connection.prepareStatement("DELETE FROM many WHERE id = ?")) {
        for (int i = 0; i < 100; i++) {
          update.setString(1, "new" + i);
          update.setLong(2, i / 2);
          update.addBatch();
          delete.setLong(1, 5_000 + i);
          delete.addBatch();
        }
        update.executeBatch();
        delete.executeBatch();
      }

      // Then the later of two changes to a row wins
      assertThat(snapshots("many")).isEqualTo(3);
      assertThat(
              column(
                  statement.executeQuery(
                      "SELECT count(*) || ' ' || max(name) FILTER (WHERE id = 7) AS line FROM many"),
                  "line"))
          .containsExactly("9900 new15");
    }
  }

  @Test
  void shouldRunBatchesWithDefaultsMergesAndIdenticalRows() throws Exception {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      // Given
      statement.executeUpdate("CREATE TABLE bag (id BIGINT, n BIGINT DEFAULT 7)");

      // When
      runBatch(connection, "INSERT INTO bag VALUES (?, DEFAULT)", 1, 1, 2, 3, 3);
      runBatch(connection, "UPDATE bag SET n = 8 WHERE id = ?", 1, 1);
      runBatch(connection, "DELETE FROM bag WHERE id = ?", 3, 3);
      runBatch(
          connection,
          "MERGE INTO bag USING (VALUES (?)) s(id) USING (id)"
              + " WHEN MATCHED THEN UPDATE SET n = n + 1 WHEN NOT MATCHED THEN INSERT BY NAME",
          4,
          4,
          2);

      // Then
      assertThat(column(statement.executeQuery("SELECT id || ':' || n AS r FROM bag"), "r"))
          .containsExactlyInAnyOrder("1:8", "1:8", "2:8", "4:8");
    }
  }

  private static void runBatch(Connection connection, String sql, long... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (long value : values) {
        statement.setLong(1, value);
        statement.addBatch();
      }
      statement.executeBatch();
    }
  }

  @Test
  void shouldRejectWholeBatchWithInvalidRow() throws Exception {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      // Given
      statement.executeUpdate("CREATE TABLE strict (id INTEGER PRIMARY KEY, n DECIMAL(4,2))");
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO strict VALUES (?, ?)")) {
        for (int i = 1; i <= 5; i++) {
          insert.setLong(1, i == 4 ? 5_000_000_000L : i);
          insert.setDouble(2, 1.5);
          insert.addBatch();
        }

        // When / Then
        assertThatThrownBy(insert::executeBatch)
            .hasStackTraceContaining("VALUE_ERROR")
            .hasStackTraceContaining("row 4, column id: '5000000000'");
      }
      assertThat(snapshots("strict")).isZero();
    }
  }

  @Test
  void shouldRefuseANumberThatTheDriverConvertsToAGuessedType() throws Exception {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE clocks AS SELECT 9007199254740993 AS nanos");
      for (String sql :
          List.of(
              "SELECT %s %% 10",
              "SELECT nanos %% 10 FROM clocks WHERE nanos - %s = 0",
              "SELECT 3 FROM clocks HAVING sum(nanos) = %s",
              "UPDATE clocks SET nanos = nanos - %s + nanos RETURNING nanos %% 10")) {
        try (PreparedStatement guessed = connection.prepareStatement(sql.formatted("?"));
            PreparedStatement cast = connection.prepareStatement(sql.formatted("?::BIGINT"))) {
          guessed.setLong(1, 9007199254740993L);
          cast.setLong(1, 9007199254740993L);

          assertThatThrownBy(guessed::executeQuery).hasStackTraceContaining("Cast the parameter");
          try (ResultSet row = cast.executeQuery()) {
            assertThat(row.next()).isTrue();
            assertThat(row.getInt(1)).isEqualTo(3);
          }
        }
      }
      try (PreparedStatement batch =
          connection.prepareStatement("UPDATE clocks SET nanos = ? * 2 WHERE true")) {
        for (int value : new int[] {1, 2}) {
          batch.setInt(1, value);
          batch.addBatch();
        }
        assertThatThrownBy(batch::executeBatch).hasStackTraceContaining("$1 has no type");
      }
      assertThat(column(statement.executeQuery("FROM clocks"), "nanos"))
          .containsExactly("9007199254740993");
    }
  }

  @Test
  void shouldRefuseAJdbcWriteThatRollbackWouldNotUndo() throws Exception {
    String url = "jdbc:arrow-flight-sql://127.0.0.1:%d/?useEncryption=false&token=x";
    try (Connection autocommitting = connect();
        Statement other = autocommitting.createStatement();
        Connection connection = DriverManager.getConnection(url.formatted(server.port()));
        Statement statement = connection.createStatement()) {
      other.execute("CREATE TABLE drafts AS SELECT range AS id FROM range(3)");
      connection.setAutoCommit(false);

      for (String write :
          List.of("DELETE FROM drafts", "DELETE FROM drafts RETURNING id", "DROP TABLE drafts")) {
        assertThatThrownBy(() -> statement.execute(write))
            .hasStackTraceContaining("autocommit=true");
      }
      assertThatThrownBy(() -> runBatch(connection, "DELETE FROM drafts WHERE id = ?", 0, 1))
          .hasStackTraceContaining("autocommit=true");

      assertThat(column(statement.executeQuery("FROM drafts ORDER BY id"), "id"))
          .containsExactly("0", "1", "2");
    }
  }

  @Test
  void shouldShortenAColumnNameThatArrowCannotImport() throws Exception {
    String list = "'ä' IN (" + "'öööööööööö', ".repeat(1_500) + "'ä')";
    try (Connection connection = connect();
        PreparedStatement query = connection.prepareStatement("SELECT " + list + ", 7 AS n");
        Statement statement = connection.createStatement()) {
      String described = query.getMetaData().getColumnLabel(1);

      try (ResultSet row = query.executeQuery()) {
        assertThat(row.next()).isTrue();
        assertThat(row.getBoolean(1)).isTrue();
        assertThat(row.getInt("n")).isEqualTo(7);
        assertThat(row.getMetaData().getColumnLabel(1)).isEqualTo(described).endsWith("…");
      }
      String failsLate =
          "SELECT repeat('1', if(range = 999999, 40000, 1))::INTEGER AS e FROM range(1000000)";
      assertThatThrownBy(() -> column(statement.executeQuery(failsLate), "e"))
          .hasStackTraceContaining("VALUE_ERROR");
    }
  }

  @Test
  void shouldUseTheTypeThatAClientHasChosenForAGuessedParameter() throws Exception {
    try (BufferAllocator allocator = new RootAllocator();
        FlightSqlClient client = connect(allocator);
        Float8Vector factor = new Float8Vector("0", allocator)) {
      client.executeUpdate("CREATE TABLE masses AS SELECT 1000::BIGINT AS n, 0e0 AS total", TOKEN);
      factor.setSafe(0, 1e17);
      factor.setValueCount(1);
      var scale = client.prepare("UPDATE masses SET total = n * ?", TOKEN);
      scale.setParameters(VectorSchemaRoot.of(factor));

      assertThat(scale.executeUpdate(TOKEN)).isOne();
      scale.close(TOKEN);
      assertThat(client.executeUpdate("DELETE FROM masses WHERE total = 1e20", TOKEN)).isOne();
    }
  }

  private static int snapshots(String table) {
    return Iterables.size(
        node.warehouse()
            .meta()
            .catalog()
            .loadTable(TableIdentifier.of("default", table))
            .snapshots());
  }

  private static FlightSqlClient connect(BufferAllocator allocator) {
    Location location = Location.forGrpcInsecure("127.0.0.1", server.port());
    return new FlightSqlClient(FlightClient.builder(allocator, location).build());
  }

  private static Connection connect() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:arrow-flight-sql://127.0.0.1:"
            + server.port()
            + "/?useEncryption=false&autocommit=true&token=x");
  }

  private static List<String> column(ResultSet rows, String name) throws SQLException {
    try (rows) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(name));
      }
      return values;
    }
  }
}
