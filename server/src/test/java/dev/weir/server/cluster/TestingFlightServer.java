package dev.weir.server.cluster;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.FlightConfig;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.EngineNode;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.resolve.MetaClient;
import dev.weir.engine.protocol.flight.FlightSqlServer;
import dev.weir.engine.protocol.flight.MetaRelationCatalog;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import org.apache.arrow.driver.jdbc.ArrowFlightJdbcDriver;
import org.apache.arrow.flight.CallOption;
import org.apache.arrow.flight.FlightCallHeaders;
import org.apache.arrow.flight.FlightClient;
import org.apache.arrow.flight.HeaderCallOption;
import org.apache.arrow.flight.Location;
import org.apache.arrow.flight.sql.FlightSqlClient;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;

/** A single node with a Flight SQL server. Every token but {@code admin} is an ordinary user's. */
final class TestingFlightServer implements AutoCloseable {
  static final CallOption AS_ADMIN = headers("admin");
  private static final Caller CLERK = TestingCallers.user("default", "bob", "Bob");

  private final BufferAllocator allocator;
  private final TestingCluster cluster;
  private final EngineNode node;
  private final FlightSqlServer server;

  TestingFlightServer(Path folder) throws Exception {
    allocator = new RootAllocator();
    cluster = new TestingCluster(folder);
    node = cluster.single();
    server =
        FlightSqlServer.start(
            FlightConfig.defaults(0),
            node.gateway(),
            new MetaRelationCatalog(
                new MetaClient(cluster.meta()),
                new IcebergMetadataCache(new ObjectStoreFileIO(cluster.store()), 1 << 20)),
            cluster.singleUploads(),
            null,
            token -> token.equals("admin") ? TestingQueryRunner.ADMIN : CLERK,
            node.allocator(),
            "0-test");
  }

  EngineNode node() {
    return node;
  }

  BufferAllocator allocator() {
    return allocator;
  }

  FlightSqlClient client() {
    Location location = Location.forGrpcInsecure("127.0.0.1", server.port());
    return new FlightSqlClient(FlightClient.builder(allocator, location).build());
  }

  static CallOption headers(String token, String... proxyHeaders) {
    FlightCallHeaders headers = new FlightCallHeaders();
    headers.insert("authorization", "Bearer " + token);
    List.of(proxyHeaders).forEach(name -> headers.insert(name, "127.0.0.1"));
    return new HeaderCallOption(headers);
  }

  Connection jdbc() throws SQLException {
    return jdbc(true);
  }

  Connection jdbc(boolean autocommit) throws SQLException {
    return new ArrowFlightJdbcDriver()
        .connect(
            "jdbc:arrow-flight-sql://127.0.0.1:"
                + server.port()
                + "/?useEncryption=false&token=admin&autocommit="
                + autocommit,
            new Properties());
  }

  static void update(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  static long value(Connection connection, String select) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT " + select)) {
      rows.next();
      return rows.getLong(1);
    }
  }

  @Override
  public void close() throws Exception {
    server.close();
    cluster.close();
    allocator.close();
  }
}
