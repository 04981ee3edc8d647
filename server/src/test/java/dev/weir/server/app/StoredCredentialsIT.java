package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.config.CredentialKeyFile;
import dev.weir.contracts.testing.TestingLogicalPostgres;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests connections whose credentials Weir stores, against a real PostgreSQL. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(180)
class StoredCredentialsIT {
  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;

  private TestingCalls admin;

  @BeforeEach
  void connect() {
    admin = new TestingCalls(new TestingApi(base, node.adminToken()), Map.of());
  }

  private static String request(String host, int port, String credentials) {
    return "{'settings': {'type': 'PostgreSQL', 'host': '%s', 'port': %d, 'database': 'postgres', 'requireTls': false}%s}"
        .formatted(host, port, credentials);
  }

  @Test
  void shouldUseStoredCredentialsWithoutRevealingThem(@TempDir Path folder) throws Exception {
    try (TestingLogicalPostgres postgres = new TestingLogicalPostgres(folder, Map.of())) {
      postgres.run("CREATE TABLE items AS SELECT 7 AS id");
      String credentials =
          ", 'username': '%s', 'password': '%s'"
              .formatted(TestingLogicalPostgres.USER, TestingLogicalPostgres.PASSWORD);
      String complete = request("127.0.0.1", postgres.port(), credentials);
      assertThat(
              admin.fail(
                  "PUT /connections/lockbox",
                  complete.replace(TestingLogicalPostgres.USER, "nobody")))
          .contains("rejected the user name");
      assertThat(admin.call("POST /connections/lockbox/check", complete).path("tables").asInt())
          .isEqualTo(1);
      assertThat(admin.call("GET /connections").findValuesAsText("name")).doesNotContain("lockbox");

      admin.call("PUT /connections/lockbox", complete);
      admin.call("PUT /connections/lockbox", request("127.0.0.1", postgres.port(), ""));
      postgres.run("CREATE TABLE later AS SELECT 8 AS id");
      admin.call("POST /connections/lockbox/test");

      assertThat(admin.api().rows("FROM lockbox.public.items, lockbox.public.later"))
          .hasToString("[[7,8]]");
      assertThat(admin.fail("PUT /connections/lockbox", request("localhost", postgres.port(), "")))
          .contains("no stored credentials for this type, host");
      assertThat(
              admin.fail(
                  "PUT /connections/lockbox",
                  complete.replace(
                      "'requireTls'", "'properties': {'socketFactory': 'x'}, 'requireTls'")))
          .contains("is not allowed");
      admin
          .api()
          .fail(
              "CREATE CONNECTION c AS '{}' CREDENTIALS ('u', '"
                  + TestingLogicalPostgres.PASSWORD
                  + "')");
      assertThatNothingRevealsTheCredentials();
      assertThatARestoreNeedsTheKey();
      admin.call("DELETE /connections/lockbox");
      assertThat(admin.call("GET /catalog").toString()).doesNotContain("lockbox");
    }
  }

  private void assertThatNothingRevealsTheCredentials() throws IOException {
    List<String> texts = new ArrayList<>();
    for (String path : List.of("connections", "queries?limit=50", "audit")) {
      texts.add(admin.call("GET /" + path).toString());
    }
    texts.add(Files.readString(node.folder().objects().resolve("connections/lockbox.json")));
    assertThat(texts)
        .allSatisfy(
            text ->
                assertThat(text)
                    .contains("lockbox")
                    .doesNotContain(TestingLogicalPostgres.PASSWORD, TestingLogicalPostgres.USER));
  }

  private void assertThatARestoreNeedsTheKey() throws IOException {
    Path key = node.folder().root().resolve("secrets").resolve(CredentialKeyFile.NAME);
    String original = Files.readString(key);
    assertThat(Files.getPosixFilePermissions(key))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    Files.writeString(key, CredentialKeyFile.generate());
    assertThat(admin.fail("POST /connections/lockbox/test", "")).contains("cannot be decrypted");
    Files.writeString(key.resolveSibling(CredentialKeyFile.NAME + ".restored"), original);
    admin.call("POST /connections/lockbox/test");
  }
}
