package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.npm.NpmFileCache;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.testing.TestingPorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;

/**
 * Keycloak in development mode, with the realm in {@code keycloak/main-realm.json}. Its archive is
 * downloaded from the Maven repository once and cached outside the repository.
 */
final class TestingKeycloak implements AutoCloseable {
  private static final String VERSION = "26.7.3";
  private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

  private final int port = TestingPorts.findFree();
  private final Process process;

  TestingKeycloak(RunningWeir weir, Path folder) throws IOException {
    run(weir, "tar", "-xzf", archive(weir).toString(), "-C", folder.toString());
    Path home = folder.resolve("keycloak-" + VERSION);
    try (InputStream realm = getClass().getResourceAsStream("/keycloak/main-realm.json")) {
      Files.copy(
          Objects.requireNonNull(realm),
          Files.createDirectories(home.resolve("data/import")).resolve("main-realm.json"));
    }
    Path log = folder.resolve("keycloak.log");
    ProcessBuilder builder =
        new ProcessBuilder(
            home.resolve("bin/kc.sh").toString(),
            "start-dev",
            "--import-realm",
            "--http-host=127.0.0.1",
            "--http-port=" + port);
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1");
    builder.environment().put("WEIR_URL", weir.url());
    this.process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    while (!Files.readString(log).contains("Listening on") || !servesRealm()) {
      if (!process.isAlive() || System.nanoTime() > deadline) {
        close();
        throw new AssertionError("Keycloak did not start: " + Files.readString(log));
      }
      LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
    }
  }

  private boolean servesRealm() {
    return TestingApi.send(HttpRequest.newBuilder(URI.create(issuer()))).statusCode() == 200;
  }

  /** Returns the issuer on {@code localhost}, which browsers treat as another site than Weir. */
  String issuer() {
    return "http://localhost:" + port + "/realms/main";
  }

  /** Returns the tokens that a client obtains for a user. */
  JsonNode tokens(String client, String user) {
    return grant(client, "grant_type=password&scope=openid&password=password&username=" + user);
  }

  /** Returns the token endpoint's response to a grant. */
  JsonNode grant(String client, String form) {
    HttpResponse<String> response =
        TestingApi.send(
            HttpRequest.newBuilder(URI.create(issuer() + "/protocol/openid-connect/token"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(
                    BodyPublishers.ofString(
                        form + "&client_secret=client-secret&client_id=" + client)));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return TestingApi.json(response);
  }

  void removeFromGroup(String userId, String groupId) {
    TestingApi manager =
        new TestingApi(URI.create(issuer()), tokens("other", "bob").path("access_token").asText());
    assertThat(
            manager
                .delete("/admin/realms/main/users/" + userId + "/groups/" + groupId)
                .statusCode())
        .isEqualTo(204);
  }

  private static Path archive(RunningWeir weir) throws IOException {
    String name = "keycloak-quarkus-dist-" + VERSION + ".tar.gz";
    Path archive = NpmFileCache.defaultCache().resolveSibling(name);
    if (!Files.exists(archive)) {
      Path work = Files.createTempDirectory(Files.createDirectories(archive.getParent()), "kc");
      run(
          weir,
          RunningWeir.repositoryRoot().resolve("mvnw").toString(),
          "--quiet",
          "--non-recursive",
          "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy",
          "-Dartifact=org.keycloak:keycloak-quarkus-dist:" + VERSION + ":tar.gz",
          "-DoutputDirectory=" + work);
      Files.move(work.resolve(name), archive, StandardCopyOption.ATOMIC_MOVE);
      Files.delete(work);
    }
    return archive;
  }

  private static void run(RunningWeir weir, String... command) {
    RunningWeir.Outcome outcome = weir.execute(List.of(command));
    assertThat(outcome.exitCode()).as("%s%n%s", outcome.out(), outcome.err()).isZero();
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
  }
}
