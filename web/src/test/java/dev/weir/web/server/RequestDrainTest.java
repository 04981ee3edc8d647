package dev.weir.web.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(60)
class RequestDrainTest {
  private final Vertx vertx = Vertx.vertx();
  private final RequestDrain drain = new RequestDrain(Duration.ofMinutes(5));
  private final BlockingQueue<RoutingContext> held = new LinkedBlockingQueue<>();
  private int port;

  @BeforeEach
  void listen() throws Exception {
    Router router = Router.router(vertx);
    drain.register(router);
    router.get("/held").handler(held::add);
    router.get("/port").handler(call -> call.end("" + call.request().remoteAddress().port()));
    var server = vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1");
    port = server.toCompletionStage().toCompletableFuture().get().actualPort();
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().toCompletionStage().toCompletableFuture().get();
  }

  @ParameterizedTest
  @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
  void shouldFinishRunningRequestsAndMakeTheClientReconnect(HttpClient.Version version)
      throws Exception {
    try (HttpClient client = HttpClient.newBuilder().version(version).build()) {
      // Given
      String connection = get(client, "/port").get().body();
      assertThat(get(client, "/port").get().body()).isEqualTo(connection);
      var first = get(client, "/held");
      RoutingContext firstCall = held.take();
      var second = get(client, "/held");
      RoutingContext secondCall = held.take();

      // When
      Thread stop = Thread.ofPlatform().start(() -> drain.stop(new ShutdownDelayInitiatedEvent()));
      while (stop.getState() != Thread.State.TIMED_WAITING) {
        assertThat(stop.join(Duration.ofMillis(10))).isFalse();
      }
      firstCall.end("first");

      // Then
      assertThat(first.get().body()).isEqualTo("first");
      assertThat(first.get().version()).isEqualTo(version);
      assertThat(get(client, "/port").get().body()).isNotEqualTo(connection);
      assertThat(stop.isAlive()).isTrue();
      secondCall.end("second");
      assertThat(second.get().body()).isEqualTo("second");
      stop.join();
    }
  }

  private CompletableFuture<HttpResponse<String>> get(HttpClient client, String path) {
    return client.sendAsync(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
