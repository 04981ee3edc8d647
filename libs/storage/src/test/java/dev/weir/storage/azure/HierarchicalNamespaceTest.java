package dev.weir.storage.azure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.weir.contracts.config.AzureLocation;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.StoreCredentials;
import dev.weir.storage.StoreRejectedException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists a loopback server that responds like an account with a hierarchical namespace. */
class HierarchicalNamespaceTest {
  private static final String MODIFIED = "Thu, 01 Jan 1970 00:00:01 GMT";
  private static final String BLOB =
      """
      <Blob>%s<Properties><Last-Modified>%s</Last-Modified><Etag>0x1</Etag>
      <ResourceType>file</ResourceType><Content-Length>7</Content-Length></Properties>
      <Metadata><Name>other</Name><hdi_isfolder>%s</hdi_isfolder></Metadata></Blob>""";

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final AtomicInteger outages = new AtomicInteger();
  private HttpServer server;
  private ObjectStore store;

  /** The slash sorts first, although its code is greater than that of the hyphen. */
  private volatile String lastPage =
      page(
          BLOB.formatted("<Name>d</Name>", MODIFIED, true)
              + BLOB.formatted("<Name Encoded='true'>d%2Fa+b</Name>", MODIFIED, false)
              + BLOB.formatted("<Name>d-e</Name>", MODIFIED, false),
          "");

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/any/path/container", this::respond);
    server.start();
    String endpoint = "http://127.0.0.1:" + server.getAddress().getPort() + "/any/path";
    store =
        new AzureObjectStore(
            AzureLocation.of("account", "container", "", endpoint),
            () -> new StoreCredentials.SasToken("sv=2018-11-09&sig=a%2B"),
            false);
  }

  @AfterEach
  void stop() {
    store.close();
    server.stop(0);
  }

  @Test
  void shouldListInUtf8OrderPastAnEmptyPage() throws IOException {
    assertThat(store.list("", "", 1)).containsExactly(new ObjectInfo("d-e", 7, "0x1", 1000));
    assertThat(store.list("", "d-e", 1)).extracting(ObjectInfo::key).containsExactly("d/a+b");

    assertThat(requests)
        .allMatch(request -> request.endsWith("sv=2018-11-09&sig=a%2B&api-version=2023-11-03"))
        .anyMatch(request -> request.contains("startFrom=d/"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"<html/>", "Welcome", ""})
  void shouldNotMistakeAnotherResponseForAnEmptyListing(String body) {
    lastPage = body;

    assertThatThrownBy(() -> store.list("", "", 1)).isInstanceOf(StoreRejectedException.class);
  }

  @Test
  void shouldRetryAfterTheErrorPageOfAProxy() throws IOException {
    outages.set(1);
    assertThat(store.list("", "", 1)).hasSize(1);
    outages.set(1);
    store.delete(List.of("d-e"));
    assertThat(outages).hasNegativeValue();
  }

  private static String page(String blobs, String marker) {
    return "\ufeff<EnumerationResults><Blobs>%s</Blobs><NextMarker>%s</NextMarker></EnumerationResults>"
        .formatted(blobs, marker);
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String query = exchange.getRequestURI().getRawQuery();
      requests.add(query);
      var headers = exchange.getResponseHeaders();
      if (outages.getAndDecrement() > 0) {
        headers.set("Content-Type", "text/html");
        exchange.sendResponseHeaders(503, 0);
        exchange.getResponseBody().write("<html>Service Unavailable<hr></html>".getBytes(UTF_8));
        return;
      }
      if (exchange.getRequestMethod().equals("DELETE")) {
        exchange.sendResponseHeaders(202, -1);
        return;
      }
      if (exchange.getRequestMethod().equals("HEAD")) {
        headers.set("x-ms-resource-type", "directory");
        exchange.sendResponseHeaders(200, -1);
        return;
      }
      headers.set("Content-Type", "application/xml");
      exchange.sendResponseHeaders(200, 0);
      String body = query.contains("marker=m") ? lastPage : page("", "m");
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }
}
