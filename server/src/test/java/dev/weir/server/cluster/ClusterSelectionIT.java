package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.FlightConfig;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.resolve.MetaClient;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.protocol.flight.FlightSqlServer;
import dev.weir.engine.protocol.flight.MetaRelationCatalog;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Properties;
import org.apache.arrow.driver.jdbc.ArrowFlightJdbcDriver;
import org.apache.arrow.flight.CallOption;
import org.apache.arrow.flight.FlightCallHeaders;
import org.apache.arrow.flight.FlightClient;
import org.apache.arrow.flight.FlightStream;
import org.apache.arrow.flight.GetSessionOptionsRequest;
import org.apache.arrow.flight.HeaderCallOption;
import org.apache.arrow.flight.Location;
import org.apache.arrow.flight.SessionOptionValueFactory;
import org.apache.arrow.flight.SetSessionOptionsRequest;
import org.apache.arrow.flight.client.ClientCookieMiddleware;
import org.apache.arrow.flight.sql.FlightSqlClient;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how Flight SQL clients select a cluster, namespace and dialect. Cluster {@code small} is
 * recognized by its limit of 10 rows.
 */
@Timeout(120)
class ClusterSelectionIT {
  private static final String ELEVEN = "SELECT * FROM range(11)";
  private static final String LIMIT = "spec.limits.resultRowsMax of ComputeCluster small";

  @TempDir static Path root;
  private static TestingCluster cluster;
  private static FlightSqlServer flight;

  @BeforeAll
  static void start() throws Exception {
    cluster = new TestingCluster(root);
    cluster.store(
        WarehouseSettings.newBuilder()
            .setDefaultCluster("main")
            .addClusters(TestingCluster.definition("main"))
            .addClusters(TestingCluster.definition("small").setResultRowsMax(10))
            .build());
    flight =
        FlightSqlServer.start(
            FlightConfig.defaults(0),
            cluster.single().gateway(),
            new MetaRelationCatalog(
                new MetaClient(cluster.meta()),
                new IcebergMetadataCache(new ObjectStoreFileIO(cluster.store()), 1 << 20)),
            UploadDirectory.open(root.resolve("uploads"), 1 << 20, 0),
            null,
            token -> TestingQueryRunner.ADMIN,
            cluster.single().allocator(),
            "test");
  }

  @AfterAll
  static void stop() throws Exception {
    flight.close();
    cluster.close();
  }

  private static Connection connect(String properties) throws SQLException {
    return new ArrowFlightJdbcDriver()
        .connect(
            "jdbc:arrow-flight-sql://127.0.0.1:"
                + flight.port()
                + "/?useEncryption=false&autocommit=true&token=x"
                + properties,
            new Properties());
  }

  private static int count(ResultSet result) throws SQLException {
    try (result) {
      int rows = 0;
      while (result.next()) {
        rows++;
      }
      return rows;
    }
  }

  @Test
  void shouldTakeTheClusterFromTheJdbcUrl() throws SQLException {
    try (Connection small = connect("&cluster=small");
        Connection unknown = connect("&cluster=nope")) {
      assertThatThrownBy(() -> count(small.createStatement().executeQuery(ELEVEN)))
          .hasStackTraceContaining(LIMIT);
      assertThatThrownBy(() -> count(unknown.createStatement().executeQuery("SELECT 1")))
          .hasMessageContainingAll("cluster nope does not exist", "main, small");
    }
  }

  @Test
  void shouldApplyUseClusterToOneJdbcConnectionIncludingItsPreparedStatements()
      throws SQLException {
    try (Connection connection = connect("");
        Connection other = connect("");
        Statement statement = connection.createStatement();
        PreparedStatement prepared = connection.prepareStatement(ELEVEN)) {
      assertThat(count(prepared.executeQuery())).isEqualTo(11);

      statement.execute("USE CLUSTER small");
      assertThatThrownBy(() -> statement.execute("USE CLUSTER nope"))
          .hasStackTraceContaining("main, small");

      assertThatThrownBy(() -> count(statement.executeQuery(ELEVEN)))
          .hasStackTraceContaining(LIMIT);
      assertThatThrownBy(() -> count(prepared.executeQuery())).hasStackTraceContaining(LIMIT);
      assertThat(count(other.createStatement().executeQuery(ELEVEN))).isEqualTo(11);

      statement.executeUpdate("SET cluster = 'main'");
      assertThat(count(statement.executeQuery(ELEVEN))).isEqualTo(11);
    }
  }

  @Test
  void shouldApplyUseNamespaceToOneJdbcConnection() throws SQLException {
    try (Connection connection = connect("");
        Connection other = connect("");
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE NAMESPACE sales");
      statement.execute("USE Sales");
      assertThatThrownBy(() -> statement.execute("USE nope"))
          .hasStackTraceContaining("the namespace nope does not exist");
      statement.execute("CREATE TABLE orders AS SELECT 1 AS id");

      assertThat(count(statement.executeQuery("FROM orders"))).isOne();
      assertThat(count(other.createStatement().executeQuery("FROM sales.orders"))).isOne();
      assertThatThrownBy(() -> other.createStatement().executeQuery("FROM orders"))
          .isInstanceOf(SQLException.class);
    }
  }

  @Test
  void shouldTakeTheDialectFromTheJdbcUrlOrAStatement() throws SQLException {
    String sql = "SELECT * FROM range(4) t(i) WHERE i / 2 = 1";
    try (Connection connection = connect("&dialect=postgresql");
        Connection unknown = connect("&dialect=oracle");
        Statement statement = connection.createStatement()) {
      assertThat(count(statement.executeQuery(sql))).isEqualTo(2);
      statement.execute("SET dialect = 'duckdb'");
      assertThat(count(statement.executeQuery(sql))).isOne();

      statement.execute("SET dialect TO postgresql");
      statement.execute("CREATE TABLE public.halves (a INT, b INT)");
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO halves VALUES (?::int / 2, ?)")) {
        for (int value : new int[] {7, 9}) {
          insert.setInt(1, value);
          insert.setInt(2, value / 2);
          insert.executeUpdate();
        }
      }
      assertThat(count(statement.executeQuery("FROM halves WHERE a = b"))).isEqualTo(2);
      assertThatThrownBy(() -> unknown.createStatement().executeQuery(sql))
          .hasStackTraceContaining("names no SQL dialect");
    }
  }

  @Test
  void shouldTakeTheDialectFromASessionOption() throws Exception {
    try (BufferAllocator allocator = new RootAllocator();
        FlightSqlClient client =
            new FlightSqlClient(
                builder(allocator).intercept(new ClientCookieMiddleware.Factory()).build())) {
      assertThat(client.setSessionOptions(option("dialect", "oracle"), token()).hasErrors())
          .isTrue();
      assertThat(client.setSessionOptions(option("dialect", "postgresql"), token()).hasErrors())
          .isFalse();

      assertThat(client.getExecuteSchema("SELECT count(*)", token()).getSchema().getFields())
          .singleElement()
          .satisfies(field -> assertThat(field.getName()).isEqualTo("count"));
      assertThat(
              client.getSessionOptions(new GetSessionOptionsRequest(), token()).getSessionOptions())
          .containsKey("dialect");
    }
  }

  @Test
  void shouldTakeTheClusterFromASessionOption() throws Exception {
    try (BufferAllocator allocator = new RootAllocator();
        FlightSqlClient client =
            new FlightSqlClient(
                builder(allocator).intercept(new ClientCookieMiddleware.Factory()).build())) {
      assertThat(
              client.getSessionOptions(new GetSessionOptionsRequest(), token()).getSessionOptions())
          .doesNotContainKey("cluster");
      assertThatThrownBy(() -> client.setSessionOptions(option("cluster", "nope"), token()))
          .hasMessageContaining("main, small");

      assertThat(client.setSessionOptions(option("cluster", "small"), token()).hasErrors())
          .isFalse();

      assertThat(
              client.getSessionOptions(new GetSessionOptionsRequest(), token()).getSessionOptions())
          .containsEntry("cluster", SessionOptionValueFactory.makeSessionOptionValue("small"));
      try (FlightStream rows =
          client.getStream(
              client.execute(ELEVEN, token()).getEndpoints().getFirst().getTicket(), token())) {
        assertThatThrownBy(rows::next).hasMessageContaining(LIMIT);
      }
    }
  }

  @Test
  void shouldRefuseASelectionThatTheClientWouldLose() throws Exception {
    try (BufferAllocator allocator = new RootAllocator();
        FlightSqlClient client = new FlightSqlClient(builder(allocator).build())) {
      assertThatThrownBy(() -> client.execute("USE CLUSTER small", token()))
          .hasMessageContaining("with_cookie_middleware");
    }
  }

  private static FlightClient.Builder builder(BufferAllocator allocator) {
    return FlightClient.builder(allocator, Location.forGrpcInsecure("127.0.0.1", flight.port()));
  }

  private static SetSessionOptionsRequest option(String name, String value) {
    return new SetSessionOptionsRequest(
        Map.of(name, SessionOptionValueFactory.makeSessionOptionValue(value)));
  }

  private static CallOption token() {
    FlightCallHeaders headers = new FlightCallHeaders();
    headers.insert("authorization", "Bearer x");
    return new HeaderCallOption(headers);
  }
}
