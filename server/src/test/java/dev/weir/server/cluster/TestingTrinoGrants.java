package dev.weir.server.cluster;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.testing.TestingTrino;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.analyzer.resolve.MetaClient;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationResolver;
import dev.weir.engine.analyzer.syntax.SyntaxConverter;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.trino.access.TrinoAccess;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A Trino that a test calls directly, with the credentials that a gateway issues. Trino's requests
 * alternate between two gateways, neither of which issued the credentials.
 */
final class TestingTrinoGrants implements AutoCloseable {
  private static final long CACHE_BYTES = 1 << 20;

  private final TestingWarehouse warehouse;
  private final Connection duck = DriverManager.getConnection("jdbc:duckdb:");
  private final StatementParser parser =
      new StatementParser(this::convertSyntax, FunctionPolicy.standard());
  private final RelationResolver resolver;
  private final TrinoAccess issuer;
  private final TestingTrinoEndpoint endpoint;
  private final TestingTrino trino;
  private final TestingTrinoClient client;

  TestingTrinoGrants(TestingWarehouse warehouse, Path folder) throws Exception {
    this.warehouse = warehouse;
    resolver =
        new RelationResolver(
            new MetaClient(warehouse.rest().meta()),
            newCache(),
            parser,
            TestingCluster.config(folder).statement());
    issuer = newGateway(TestingRestWarehouse.TOKEN);
    List<TrinoAccess> others =
        List.of(newGateway(TestingRestWarehouse.TOKEN), newGateway(TestingRestWarehouse.TOKEN));
    AtomicInteger requests = new AtomicInteger();
    endpoint =
        TestingTrinoEndpoint.start(
            () -> others.get(requests.incrementAndGet() % others.size()).endpoint());
    trino = TestingTrino.start(folder, endpoint.url());
    client = new TestingTrinoClient(trino.url());
  }

  TrinoAccess newGateway(ComponentToken token) {
    return TrinoAccess.of(token, parser, newCache());
  }

  private IcebergMetadataCache newCache() {
    return new IcebergMetadataCache(new ObjectStoreFileIO(warehouse.rest().store()), CACHE_BYTES);
  }

  private synchronized String convertSyntax(String query, String input) {
    try {
      return SyntaxConverter.run(duck, query, input);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  TrinoAccess issuer() {
    return issuer;
  }

  TestingTrino trino() {
    return trino;
  }

  TestingTrinoClient client() {
    return client;
  }

  String gatewayUrl() {
    return endpoint.url();
  }

  /** Returns the credentials for the tables of a query in DuckDB's dialect. */
  Map<String, String> open(Caller caller, String sql) {
    return open(issuer, caller, sql, Instant.now().plusSeconds(600));
  }

  Map<String, String> open(TrinoAccess gateway, Caller caller, String sql, Instant deadline) {
    return gateway
        .open(
            new QueryContext(
                "query", TestingQueryRunner.request(caller, sql), Instant.now(), deadline),
            resolver.resolve(caller, parser.parse(sql), "default", Pin.NOW),
            Set.of("query_max_run_time"))
        .headers();
  }

  @Override
  public void close() throws SQLException {
    client.close();
    trino.close();
    endpoint.close();
    duck.close();
  }
}
