package dev.weir.contracts.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import okhttp3.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls a loopback server that sends a redirect with a body of ten bytes. */
@Timeout(60)
class BoundedHttpClientTest {
  private static final Duration LONG = Duration.ofMinutes(5);

  private final List<String> paths = new CopyOnWriteArrayList<>();
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    Thread caller = Thread.currentThread();
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath();
          paths.add(path);
          exchange.getResponseHeaders().set("Location", "/elsewhere");
          exchange.sendResponseHeaders(302, 0);
          exchange.getResponseBody().write(new byte[10]);
          exchange.getResponseBody().flush();
          switch (path) {
            case "/endless" -> {}
            case "/interrupting" -> caller.interrupt();
            default -> exchange.close();
          }
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void shouldReturnARedirectInsteadOfFollowingIt() throws IOException {
    assertThat(new BoundedHttpClient(LONG, 10).send(get("/")).status()).isEqualTo(302);
    assertThat(paths).containsExactly("/");
  }

  @Test
  void shouldLimitTheSizeAndTheDurationOfTheBody() {
    assertThatIOException()
        .isThrownBy(() -> new BoundedHttpClient(LONG, 9).send(get("/")))
        .extracting(BoundedHttpClient::describe)
        .isEqualTo("its response is larger than 9 bytes");
    assertThatIOException()
        .isThrownBy(() -> new BoundedHttpClient(Duration.ofSeconds(1), 10).send(get("/endless")))
        .extracting(BoundedHttpClient::describe)
        .isEqualTo("it did not respond within 1 s");
  }

  @Test
  void shouldNotWaitForAnUnneededBody() throws IOException {
    BoundedHttpClient client = new BoundedHttpClient(LONG, BoundedHttpClient.NO_BODY);

    assertThat(client.send(get("/endless")).text()).isEmpty();
  }

  @Test
  void shouldStopWaitingWhenInterrupted() {
    assertThatThrownBy(() -> new BoundedHttpClient(LONG, 10).send(get("/interrupting")))
        .isInstanceOf(InterruptedIOException.class);
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void shouldLetTheResolverRefuseAnIpAddress() {
    BoundedHttpClient client =
        new BoundedHttpClient(LONG, 10)
            .resolvingWith(
                host -> {
                  throw new IllegalStateException("refused " + host);
                });

    assertThatThrownBy(() -> client.send(get("/"))).hasMessage("refused 127.0.0.1");
    assertThat(paths).isEmpty();
  }

  private Request get(String path) {
    return new Request.Builder()
        .url("http://127.0.0.1:" + server.getAddress().getPort() + path)
        .build();
  }
}
