package dev.weir.server.cluster;

import static dev.weir.server.testing.TestingQueryRunner.ADMIN;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.PostgresConfig;
import dev.weir.contracts.meta.v1.TrinoCluster;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.EngineNode;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.protocol.postgres.PostgresServer;
import dev.weir.engine.protocol.postgres.catalog.SystemCatalog;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import io.prometheus.client.CollectorRegistry;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** The PostgreSQL protocol of a gateway, with a real meta node and a compute node. */
final class TestingPostgresGateway {
  private static final Caller BOB = TestingCallers.user("default", "bob", "Bob", "clerk");

  private final TestingCluster cluster;
  private final ComputeNode compute;
  private final SystemCatalog catalog;
  private final PostgresServer server;

  TestingPostgresGateway(Path folder) throws Exception {
    cluster = new TestingCluster(folder);
    cluster.store(
        WarehouseSettings.newBuilder()
            .setDefaultCluster("main")
            .addClusters(TestingCluster.definition("main"))
            .addClusters(
                TestingCluster.definition("big").setTrino(TrinoCluster.getDefaultInstance()))
            .build());
    EngineNode node = cluster.gateway().engine();
    compute = cluster.computeOf("main", "one");
    catalog =
        new SystemCatalog(
            node.gateway(),
            cluster.meta(),
            new IcebergMetadataCache(new ObjectStoreFileIO(cluster.store()), 1 << 20),
            node.allocator());
    server =
        PostgresServer.start(
            PostgresConfig.defaults(0),
            new PostgresServer.Dependencies(
                node.gateway(),
                token -> token.equals("bob") ? BOB : ADMIN,
                cluster.uploads(),
                node.allocator(),
                new CollectorRegistry(),
                catalog::before,
                List::of));
  }

  TestingCluster cluster() {
    return cluster;
  }

  /** Connects as the user bob for the token "bob", and otherwise as an administrator. */
  Connection connect(String database, String token) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + server.port() + "/" + database, "any", token);
  }

  void close() throws Exception {
    server.close();
    catalog.close();
    compute.close();
    cluster.close();
  }

  /** Returns the update count, or the names and rows with numbers in their shortest form. */
  static String run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (!statement.execute(sql)) {
        return String.valueOf(statement.getUpdateCount());
      }
      ResultSet rows = statement.getResultSet();
      List<String> names = new ArrayList<>();
      for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
        names.add(rows.getMetaData().getColumnLabel(i));
      }
      StringJoiner text = new StringJoiner(", ", String.join("|", names) + ": ", "");
      while (rows.next()) {
        StringJoiner row = new StringJoiner("|");
        for (int i = 1; i <= names.size(); i++) {
          row.add(
              rows.getObject(i) instanceof Number number
                  ? new BigDecimal(number.toString()).stripTrailingZeros().toPlainString()
                  : rows.getString(i));
        }
        text.add(row.toString());
      }
      return text.toString();
    }
  }
}
