package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.weir.meta.rest.RestRequest;
import dev.weir.meta.rest.RestResponse;
import dev.weir.server.testing.TestingQueryRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.SessionCatalog;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.BadRequestException;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.rest.HTTPClient;
import org.apache.iceberg.rest.RESTSessionCatalog;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the writes of Iceberg's Java client to streamed and keyed tables. */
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
    local.run("CREATE TABLE t (id INT PRIMARY KEY)");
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
  void shouldRefuseRowChangesWhileATableHasABacklog() throws Exception {
    local.run("CREATE TABLE waiting WITH (stream_cluster = 'missing') AS SELECT 1 AS id");
    Table table = load("waiting");
    TestingLog.of(local.node().streams(), internal(), "waiting").append("{'id':2}");

    assertRefused(() -> deleteAll(table), "receives streamed rows");
    assertRefused(() -> appendAgain(table), "receives streamed rows");
    table.updateProperties().set("comment", "changes no rows").commit();

    assertThat(rows("waiting")).isEqualTo("[[1]]");
  }

  @Test
  void shouldRefuseRowChangesBetweenTwoCommitsOfAStream() throws Exception {
    local.run("CREATE TABLE live (id INT PRIMARY KEY)");
    local.run("ALTER TABLE live SET (commit_interval = '1 hour', trust_external_keys = true)");
    TestingLog sender = TestingLog.of(local.node().streams(), internal(), "live");
    sender.append("{'id':1}");
    // A write through SQL applies the backlog.
    local.run("INSERT INTO live VALUES (2)");

    assertRefused(() -> deleteAll(load("live")), "receives streamed rows");
    load("live").rewriteManifests().clusterBy(_ -> 0).commit();

    assertThat(rows("live")).isEqualTo("[[1],[2]]");
  }

  @Test
  void shouldAddRowsToAKeyedTableOnlyIfItTrustsOtherEngines() throws Exception {
    local.run("CREATE TABLE keyed PRIMARY KEY (id) AS SELECT 1 AS id");
    Table table = load("keyed");
    long first = table.currentSnapshot().snapshotId();
    DataFile file = firstFile(table);

    assertRefused(() -> appendAgain(table), "SET (trust_external_keys = true)");
    deleteAll(table);
    assertRefused(() -> table.manageSnapshots().rollbackTo(first).commit(), "primary key");
    assertThat(rows("keyed")).isEqualTo("[]");

    local.run("ALTER TABLE keyed SET (trust_external_keys = true)");
    table.newAppend().appendFile(file).commit();
    assertThat(rows("keyed")).isEqualTo("[[1]]");
  }

  @Test
  void shouldNotDeclareAKeyForStoredRows() throws Exception {
    local.run("CREATE TABLE plain (id INT NOT NULL)");
    local.run("INSERT INTO plain VALUES (1), (1)");

    assertRefused(
        () -> load("plain").updateSchema().setIdentifierFields("id").commit(), "primary key");
  }

  private static String rows(String table) throws Exception {
    return TestingQueryRunner.json(local.run("FROM " + table + " ORDER BY id"));
  }

  private static DataFile firstFile(Table table) {
    try (var tasks = table.newScan().planFiles()) {
      return tasks.iterator().next().file();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static void appendAgain(Table table) {
    table.newAppend().appendFile(firstFile(table)).commit();
  }

  private static void deleteAll(Table table) {
    table.newDelete().deleteFromRowFilter(Expressions.alwaysTrue()).commit();
  }

  private static void assertRefused(Runnable write, String cause) {
    assertThatThrownBy(write::run)
        .isInstanceOf(BadRequestException.class)
        .hasMessageContaining(cause);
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
      RestResponse response =
          local
              .node()
              .icebergRest()
              .handle(
                  new RestRequest(
                      exchange.getRequestMethod(),
                      exchange.getRequestURI().getRawPath().substring(1),
                      "snapshots=all".equals(exchange.getRequestURI().getQuery())
                          ? Map.of("snapshots", "all")
                          : Map.of(),
                      headers,
                      exchange.getRequestBody().readAllBytes(),
                      TestingQueryRunner.ADMIN));
      exchange.sendResponseHeaders(
          response.status(), response.body().length == 0 ? -1 : response.body().length);
      if (response.body().length > 0) {
        exchange.getResponseBody().write(response.body());
      }
    } catch (Exception failure) {
      throw new IOException(failure);
    }
  }
}
