package dev.weir.storage.azure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.weir.contracts.config.AzureLocation;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.StoreRejectedException;
import dev.weir.storage.StoreUnreachableException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs against a loopback server that simulates Entra ID and records the Blob service's requests.
 */
class WorkloadIdentityTest {
  @TempDir Path folder;
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private String url;
  private Path file;
  private WorkloadIdentity identity;
  private volatile int status = 200;

  @BeforeEach
  void start() throws IOException {
    file = Files.writeString(folder.resolve("token"), "first-jwt\n");
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    url = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    server.createContext(
        "/tenant/oauth2/v2.0/token",
        exchange -> {
          requests.add(
              URLDecoder.decode(
                  new String(exchange.getRequestBody().readAllBytes(), UTF_8), UTF_8));
          String body =
              status != 200
                  ? "{\"error\":\"invalid_client\",\"error_description\":\"AADSTS700213 for second-jwt\"}"
                  : "{\"expires_in\":3600,\"access_token\":\"t" + requests.size() + "\"}";
          exchange.sendResponseHeaders(status, 0);
          exchange.getResponseBody().write(body.getBytes(UTF_8));
          exchange.close();
        });
    server.createContext(
        "/container",
        exchange -> {
          requests.add(exchange.getRequestHeaders().getFirst("Authorization"));
          exchange.sendResponseHeaders(202, -1);
          exchange.close();
        });
    server.start();
    identity =
        new WorkloadIdentity(
            url.replace("http:", "https:"), "tenant", "client", file.toString(), loopbackOnly());
  }

  /** Sends the SDK's HTTPS requests in plain text, and refuses those for any other server. */
  private OkHttpClient loopbackOnly() {
    return new OkHttpClient.Builder()
        .addInterceptor(
            chain -> {
              HttpUrl plain = chain.request().url().newBuilder().scheme("http").build();
              if (!plain.toString().startsWith(url)) {
                requests.add("refused " + plain);
                throw new IOException("not the test's server");
              }
              return chain.proceed(chain.request().newBuilder().url(plain).build());
            })
        .build();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void shouldAuthorizeRequestsWithTheExchangedToken() throws IOException {
    try (ObjectStore store =
        new AzureObjectStore(AzureLocation.of("account", "container", "", url), identity, false)) {
      store.delete(List.of("a", "b"));
    }

    assertThat(requests).hasSize(3).endsWith("Bearer t1", "Bearer t1");
    assertThat(requests.getFirst())
        .contains(
            "client_id=client", "client_assertion=first-jwt", "https://storage.azure.com/.default");
  }

  @Test
  void shouldRenewWithTheCurrentFederatedToken() throws IOException {
    identity.exchange();
    Files.writeString(file, "second-jwt");

    assertThat(identity.exchange().getToken()).isEqualTo("t2");
    assertThat(requests.getLast()).contains("second-jwt");
  }

  @Test
  void shouldDistinguishARejectionFromAnOutage() throws IOException {
    Files.writeString(file, "second-jwt");
    status = 401;
    assertThatThrownBy(identity::load)
        .isInstanceOf(StoreRejectedException.class)
        .hasMessageContaining("AADSTS700213")
        .hasMessageNotContaining("second-jwt");

    status = 503;
    assertThatThrownBy(identity::load).isInstanceOf(StoreUnreachableException.class);
    server.stop(0);
    assertThatThrownBy(identity::load).isInstanceOf(StoreUnreachableException.class);
    assertThat(requests).hasSize(2);
  }

  @Test
  void shouldRefuseAnAuthorityWithoutTls() {
    Map<String, String> environment =
        Map.of(
            "AZURE_AUTHORITY_HOST",
            url,
            "AZURE_TENANT_ID",
            "tenant",
            "AZURE_CLIENT_ID",
            "client",
            "AZURE_FEDERATED_TOKEN_FILE",
            file.toString());

    assertThatThrownBy(() -> AzureCredentials.open("env:AZURE", environment))
        .hasMessageContaining("is not an https URL");
  }
}
