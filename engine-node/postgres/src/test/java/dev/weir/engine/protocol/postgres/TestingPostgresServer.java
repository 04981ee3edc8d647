package dev.weir.engine.protocol.postgres;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.PostgresConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.engine.protocol.postgres.session.StatementExecutor;
import dev.weir.engine.testing.TestingNode;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** A PostgreSQL server on a free port of a {@link TestingNode}, with tokens for two users. */
public final class TestingPostgresServer implements AutoCloseable {
  /** The token of an administrator. */
  public static final String ADA = "token-of-ada";

  public static final String BOB = "token-of-bob";

  private final Map<String, Caller> tokens =
      new ConcurrentHashMap<>(
          Map.of(
              ADA, TestingCallers.admin("default", "ada", "Ada"),
              BOB, TestingCallers.user("default", "bob", "Bob")));
  private final List<InetSocketAddress> peers = new CopyOnWriteArrayList<>();
  private final CollectorRegistry metrics = new CollectorRegistry();
  private final PostgresServer server;

  /**
   * Starts the server.
   *
   * @param node must execute real commands; the caller closes it
   */
  public TestingPostgresServer(
      TestingNode node, PostgresConfig config, UnaryOperator<StatementExecutor> hooks)
      throws IOException {
    server =
        PostgresServer.start(
            config,
            new PostgresServer.Dependencies(
                node.gateway(),
                this::authenticate,
                node.uploads(),
                node.node().allocator(),
                metrics,
                hooks,
                () -> peers));
  }

  private Caller authenticate(String token) {
    Caller caller = tokens.get(token);
    if (caller == null) {
      throw new WeirException(ErrorCode.UNAUTHENTICATED, "The token is unknown.", "Create one.");
    }
    return caller;
  }

  public int port() {
    return server.port();
  }

  PostgresServer server() {
    return server;
  }

  /** Returns a further token of the same user, which a test may revoke. */
  String copyToken(String token) {
    String copy = token + "-" + UUID.randomUUID();
    tokens.put(copy, tokens.get(token));
    return copy;
  }

  void revoke(String token) {
    tokens.remove(token);
  }

  void addPeer(TestingPostgresServer other) {
    peers.add(new InetSocketAddress("127.0.0.1", other.port()));
  }

  List<String> metricNames() {
    return Collections.list(metrics.metricFamilySamples()).stream()
        .map(family -> family.name)
        .toList();
  }

  double metric(String name) {
    return metrics.getSampleValue(name);
  }

  double rejected(String reason) {
    return metrics.getSampleValue(
        "weir_postgres_connections_rejected_total", new String[] {"reason"}, new String[] {reason});
  }

  /** Connects as the administrator through pgjdbc. */
  public Connection connect() throws SQLException {
    return connect("");
  }

  /** Connects with further properties, such as {@code &prepareThreshold=1}. */
  public Connection connect(String properties) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + port() + "/weir?user=any&password=" + ADA + properties);
  }

  @Override
  public void close() {
    server.close();
  }
}
