package dev.weir.apply.npm;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests registry lookup on a host without npm. */
class NpmSettingsTest {
  @TempDir Path home;

  private URI registry(String packageName, Map<String, String> variables) {
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("HOME", home.toString());
    return new NpmSettings(environment).registry(packageName);
  }

  private void write(String settings) throws IOException {
    Files.writeString(home.resolve(".npmrc"), settings);
  }

  @Test
  void shouldResolveTheRegistryAsNpmDoes() throws Exception {
    write(
        """
        ; registry=http://comment.example.com/
        registry = "http://user.example.com/npm/"
        @data:registry=http://data.example.com/
        """);

    assertThat(registry("flights", Map.of())).hasHost("user.example.com").hasPath("/npm/");
    assertThat(registry("@data/flights", Map.of())).hasHost("data.example.com");
    assertThat(registry("@other/flights", Map.of())).hasHost("user.example.com");
    assertThat(registry("flights", Map.of("NPM_CONFIG_REGISTRY", "http://variable.example.com")))
        .hasHost("variable.example.com");
  }

  @Test
  void shouldDownloadAPackageFromTheConfiguredRegistry() throws Exception {
    // Given an archive with one file
    Path content = Files.createDirectories(home.resolve("package"));
    Files.writeString(content.resolve("small.csv"), "a,b\n1,2\n");
    Process tar =
        new ProcessBuilder("tar", "-czf", "flights.tgz", "package")
            .directory(home.toFile())
            .start();
    assertThat(tar.waitFor()).isZero();
    byte[] archive = Files.readAllBytes(home.resolve("flights.tgz"));
    String hash =
        Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-512").digest(archive));
    byte[] document =
        "{\"dist\":{\"tarball\":\"flights.tgz\",\"integrity\":\"sha512-%s\"}}"
            .formatted(hash)
            .getBytes(StandardCharsets.UTF_8);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            byte[] body = exchange.getRequestURI().getPath().endsWith(".tgz") ? archive : document;
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    try {
      write("registry=http://127.0.0.1:" + server.getAddress().getPort() + "/");

      // When
      Path file =
          new NpmFileCache(home.resolve("cache"), new NpmSettings(Map.of("HOME", home.toString())))
              .fetch("npm:flights@1.2.3/small.csv");

      // Then
      assertThat(file).hasContent("a,b\n1,2\n");
    } finally {
      server.stop(0);
    }
  }
}
