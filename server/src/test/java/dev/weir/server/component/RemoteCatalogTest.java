package dev.weir.server.component;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import dev.weir.config.ServerSettings;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.config.TracingConfig;
import dev.weir.contracts.testing.TestingCollector;
import dev.weir.contracts.tracing.TraceSpan;
import dev.weir.contracts.tracing.Tracing;
import dev.weir.server.tracing.TraceExport;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.iceberg.rest.RESTCatalog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemoteCatalogTest {
  private static final String TOKEN = "0123456789abcdef0123456789abcdef";
  private static final String RESPONSE =
      "{\"defaults\": {}, \"overrides\": {}, \"namespaces\": []}";

  @Test
  void shouldSendTheCurrentTraceBesideTheToken(@TempDir Path root) throws Exception {
    for (String folder :
        List.of(PodEnvironment.ADMIN_FOLDER, PodEnvironment.COMPONENT_TOKEN_FOLDER)) {
      Files.writeString(Files.createDirectories(Path.of(root + folder)).resolve("token"), TOKEN);
    }
    List<Headers> requests = new CopyOnWriteArrayList<>();
    HttpServer meta =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    meta.createContext(
        "/iceberg",
        exchange -> {
          try (exchange) {
            requests.add(exchange.getRequestHeaders());
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(RESPONSE.getBytes(UTF_8));
          }
        });
    meta.start();
    try (TestingCollector collector = new TestingCollector()) {
      ServerSettings settings =
          ServerSettings.of(
              Map.of(
                  PodEnvironment.ROOT, root.toString(),
                  PodEnvironment.META_URL, "http://127.0.0.1:" + meta.getAddress().getPort(),
                  TracingConfig.ENDPOINT, collector.url()));

      try (RESTCatalog catalog =
          RemoteCatalog.open(settings, StorageConfig.folder(root.toString()))) {
        TraceExport.start(settings);
        try (TraceSpan span = Tracing.start("query");
            TraceSpan.Scope scope = span.makeCurrent()) {
          assertThat(catalog.listNamespaces()).isEmpty();
        }
      } finally {
        TraceExport.stop();
      }

      TestingCollector.Span query = collector.await(span -> span.name().equals("query"));
      assertThat(requests)
          .extracting(headers -> headers.getFirst("Authorization"))
          .containsOnly("Bearer " + TOKEN);
      // The flags 03 mean a sampled trace with a random ID.
      assertThat(requests)
          .extracting(headers -> headers.getFirst("traceparent"))
          .satisfiesExactly(
              unsampled -> assertThat(unsampled).matches("00-[0-9a-f]{32}-[0-9a-f]{16}-00"),
              sampled ->
                  assertThat(sampled)
                      .isEqualTo("00-" + query.traceId() + "-" + query.id() + "-03"));
    } finally {
      meta.stop(0);
    }
  }
}
