package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.operator.runtime.Eventually;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/** The acceptance step for a write that commits while a standalone server drains. */
final class WriteDuringShutdown {
  private WriteDuringShutdown() {}

  static void verify(AcceptanceSuite suite, ArchiveTarget archive) throws Exception {
    URI web = archive.web();
    suite.admin.sql("CREATE TABLE drained (id BIGINT)");
    // A request whose body never arrives keeps the server draining until its socket closes.
    String incomplete =
        "POST /api/v1/queries HTTP/1.1\r\nHost: %s\r\nAuthorization: Bearer %s\r\n"
                .formatted(web.getAuthority(), suite.cli("token").strip())
            + "Content-Type: application/json\r\nContent-Length: 9\r\n\r\n";
    HttpRequest probe = HttpRequest.newBuilder(web.resolve("/")).build();
    CompletableFuture<Void> restart = CompletableFuture.completedFuture(null);
    try (Socket held = new Socket(web.getHost(), web.getPort());
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      held.getOutputStream().write(incomplete.getBytes(StandardCharsets.US_ASCII));
      restart = CompletableFuture.runAsync(archive::restart, Thread::startVirtualThread);
      Eventually.holds(
          () ->
              assertThat(
                      http.send(probe, BodyHandlers.discarding()).headers().allValues("Connection"))
                  .containsExactly("close"));

      assertThat(suite.admin.sql("INSERT INTO drained VALUES (7)")).hasToString("[[1]]");
    } finally {
      restart.join();
    }
    assertThat(suite.admin.sql("FROM drained")).hasToString("[[7]]");
    suite.admin.sql("DROP TABLE drained");
  }
}
