package dev.weir.storage.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests multipart uploads against a rule of Amazon S3 that other stores lack: it returns each
 * part's checksum, but refuses checksums of an undeclared algorithm when the upload is completed.
 */
class PartChecksumsIT {
  private volatile boolean declared;
  private volatile String completion = "";

  @Test
  void shouldCompleteAnUploadWithoutUndeclaredChecksums(@TempDir Path folder) throws IOException {
    Path file = Files.write(folder.resolve("large"), new byte[17 << 20]);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
    String endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
    try (ObjectStore store =
        S3ObjectStore.open(
            TestingS3Server.configOf(endpoint, "tables", ""), TestingS3Server.ENVIRONMENT)) {
      assertThat(store.putFile("large", file, PutCondition.NONE).etag()).isEqualTo("whole");
    } finally {
      server.stop(0);
    }
    assertThat(completion).containsSubsequence("part-1", "part-2", "part-3", "part-4");
  }

  private void handle(HttpExchange exchange) throws IOException {
    String query = String.valueOf(exchange.getRequestURI().getQuery());
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    if (query.startsWith("uploads")) {
      declared = exchange.getRequestHeaders().containsKey("x-amz-checksum-algorithm");
      respond(exchange, 200, result("Initiate", "<UploadId>1</UploadId>"));
    } else if (query.contains("partNumber")) {
      exchange
          .getResponseHeaders()
          .add("ETag", query.replaceAll(".*partNumber=(\\d+).*", "part-$1"));
      exchange.getResponseHeaders().add("x-amz-checksum-crc32c", "AAAAAA==");
      respond(exchange, 200, "");
    } else if (body.contains("<Checksum") && !declared) {
      respond(exchange, 400, "<Error><Code>InvalidPart</Code></Error>");
    } else {
      completion = body;
      respond(exchange, 200, result("Complete", "<Location>/</Location><ETag>whole</ETag>"));
    }
  }

  private static String result(String action, String content) {
    return "<%1$sMultipartUploadResult><Bucket>tables</Bucket><Key>large</Key>%2$s</%1$sMultipartUploadResult>"
        .formatted(action, content);
  }

  private static void respond(HttpExchange exchange, int status, String xml) throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().add("Content-Type", "application/xml");
      exchange.sendResponseHeaders(status, xml.isEmpty() ? -1 : xml.length());
      exchange.getResponseBody().write(xml.getBytes(UTF_8));
    }
  }
}
