package dev.weir.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.sql.ResultSet;
import java.util.Base64;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests TLS to a PostgreSQL server whose certificate has a private CA. */
class PostgresTlsIT {
  private static final String PASSWORD = "of-the-key-store";

  @TempDir static Path folder;
  private static Path caFile;
  private static EmbeddedPostgres server;

  @BeforeAll
  static void start() throws Exception {
    KeyStore keys = newKeys("server");
    Path key = folder.resolve("server.key");
    Files.createFile(
        key, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    byte[] secret = keys.getKey("server", PASSWORD.toCharArray()).getEncoded();
    Files.writeString(key, pem("PRIVATE KEY", secret));
    caFile = certificate(keys, "server");
    server =
        EmbeddedPostgres.builder()
            .setServerConfig("ssl", "on")
            .setServerConfig("ssl_cert_file", caFile.toString())
            .setServerConfig("ssl_key_file", key.toString())
            .start();
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
  }

  /** Generates a self-signed certificate that is valid for the loopback address. */
  private static KeyStore newKeys(String name) throws Exception {
    Path store = folder.resolve(name + ".p12");
    Process created =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                name,
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-dname",
                "CN=" + name,
                "-ext",
                "SAN=ip:127.0.0.1",
                "-storetype",
                "PKCS12",
                "-storepass",
                PASSWORD,
                "-keystore",
                store.toString())
            .redirectErrorStream(true)
            .start();
    assertThat(created.waitFor()).as(new String(created.getInputStream().readAllBytes())).isZero();
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store)) {
      keys.load(in, PASSWORD.toCharArray());
    }
    return keys;
  }

  private static Path certificate(KeyStore keys, String name)
      throws IOException, GeneralSecurityException {
    return Files.writeString(
        folder.resolve(name + ".crt"), pem("CERTIFICATE", keys.getCertificate(name).getEncoded()));
  }

  private static String pem(String label, byte[] content) {
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
        .formatted(label, Base64.getMimeEncoder().encodeToString(content));
  }

  private static DatabaseConfig config(Path trustedCaFile) {
    return new DatabaseConfig(
        "jdbc:postgresql://127.0.0.1:" + server.getPort() + "/postgres",
        "postgres",
        "any",
        trustedCaFile,
        2);
  }

  @Test
  void shouldConnectOverTlsToATrustedServer() {
    try (MetadataDatabase database = MetadataDatabase.open(config(caFile))) {
      boolean secure =
          database.transact(
              connection -> {
                try (ResultSet row =
                    connection
                        .createStatement()
                        .executeQuery("SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()")) {
                  return row.next() && row.getBoolean(1);
                }
              });
      assertThat(secure).isTrue();
    }
  }

  @Test
  void shouldRejectAServerWithAnUntrustedCertificate() throws Exception {
    Path another = certificate(newKeys("another"), "another");

    assertThatThrownBy(() -> MetadataDatabase.open(config(another)))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));
  }

  @Test
  void shouldRejectACustomCaForH2() {
    assertThatThrownBy(
            () -> MetadataDatabase.open(new DatabaseConfig("jdbc:h2:mem:x", null, null, caFile, 1)))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.INVALID_CONFIGURATION);
              assertThat(e.hint()).contains("ca.crt");
            });
  }
}
