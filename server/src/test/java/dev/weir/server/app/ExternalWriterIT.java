package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.weir.meta.rest.RestRequest;
import dev.weir.meta.rest.RestResponse;
import dev.weir.server.testing.TestingQueryRunner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.SessionCatalog;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.rest.HTTPClient;
import org.apache.iceberg.rest.RESTSessionCatalog;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the writes of Iceberg's Java client beside streamed rows. */
@Timeout(120)
class ExternalWriterIT {
  private static TestingLocal local;
  private static HttpServer http;
  private static RESTSessionCatalog client;

  @BeforeAll
  static void start(@TempDir Path root) throws IOException {
    local = new TestingLocal(root);
    http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    http.createContext("/", ExternalWriterIT::handle);
    http.start();
    local.run("CREATE TABLE t (id INT PRIMARY KEY) WITH (commit_interval = '1 hour')");
    String uri = "http://127.0.0.1:" + http.getAddress().getPort();
    client =
        new RESTSessionCatalog(
            properties -> HTTPClient.builder(properties).uri(uri).build(),
            (_, _) -> internal().loadTable(TableIdentifier.of("default", "t")).io());
    client.initialize("external", Map.of("uri", uri));
  }

  @AfterAll
  static void stop() throws IOException {
    local.close();
    client.close();
    http.stop(0);
  }

  @Test
  void shouldWriteAfterTheRowsBeforeTheLoadAndWithoutWaitingForLaterRows() throws Exception {
    TestingLog sender = TestingLog.of(local.node().streams(), internal(), "t");
    sender.awaitVisible(sender.append("{'id':1}"));
    var earlier = sender.append("{'id':2}");

    long start = System.nanoTime();
    Table table = load("t");
    if (Duration.ofNanos(System.nanoTime() - start).toSeconds() >= 10) {
      // On an overloaded machine the load gives up, but it has still cut the interval short.
      sender.awaitVisible(earlier);
    }
    sender.append("{'id':3}");
    table.newDelete().deleteFromRowFilter(Expressions.alwaysTrue()).commit();

    local.run("DELETE FROM t WHERE id = 0");
    assertThat(TestingQueryRunner.json(local.run("FROM t"))).isEqualTo("[[3]]");
  }

  @Test
  void shouldReadAndAppendButNotDeleteWhileTheBacklogFails() throws Exception {
    local.run("CREATE TABLE u PRIMARY KEY (id) AS SELECT 1 AS id");
    local.run("ALTER TABLE u SET (stream_cluster = 'missing', 'commit.retry.num-retries' = '0')");
    TestingLog.of(local.node().streams(), internal(), "u").append("{'id':1}");

    Table table = load("u");
    table.newAppend().commit();

    assertThatThrownBy(
            () -> table.newDelete().deleteFromRowFilter(Expressions.alwaysTrue()).commit())
        .isInstanceOf(CommitFailedException.class)
        .hasMessageContaining("SHOW BACKLOG FROM default.u");
  }

  private static Catalog internal() {
    return local.node().metaNode().catalog("default");
  }

  private static Table load(String table) {
    return client.loadTable(
        SessionCatalog.SessionContext.createEmpty(), TableIdentifier.of("default", table));
  }

  private static void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Map<String, String> headers = new HashMap<>();
      exchange.getRequestHeaders().forEach((name, values) -> headers.put(name, values.getFirst()));
      String query = exchange.getRequestURI().getQuery();
      RestResponse response =
          local
              .node()
              .icebergRest()
              .handle(
                  new RestRequest(
                      exchange.getRequestMethod(),
                      exchange.getRequestURI().getRawPath().substring(1),
                      "snapshots=all".equals(query) ? Map.of("snapshots", "all") : Map.of(),
                      headers,
                      exchange.getRequestBody().readAllBytes(),
                      TestingQueryRunner.ADMIN));
      exchange.sendResponseHeaders(
          response.status(), response.body().length == 0 ? -1 : response.body().length);
      if (response.body().length > 0) {
        exchange.getResponseBody().write(response.body());
      }
    }
  }
}
