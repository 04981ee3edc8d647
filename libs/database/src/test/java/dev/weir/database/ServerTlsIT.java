package dev.weir.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.TestingMySqlServer;
import dev.weir.database.jdbc.JdbcStatements;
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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests TLS to a database server whose certificate has a private CA. */
class ServerTlsIT {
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
  @Tag("long")
  void shouldVerifyMariaDbAndOutlastItsRestartAndDemotion() throws Exception {
    try (TestingMySqlServer mariaDb =
        TestingMySqlServer.startMariaDb(
            folder.resolve("mariadb"),
            "--ssl-cert=" + caFile,
            "--ssl-key=" + folder.resolve("server.key"))) {
      String url = "jdbc:mariadb://127.0.0.1:" + mariaDb.port() + "/" + mariaDb.createDatabase();
      String owner = TestingMySqlServer.OWNER;
      Path another = certificate(newKeys("third"), "third");
      assertThatThrownBy(
              () -> MetadataDatabase.open(new DatabaseConfig(url, owner, owner, another, 2)))
          .isInstanceOfSatisfying(
              WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE));

      try (MetadataDatabase database =
          MetadataDatabase.open(new DatabaseConfig(url, owner, owner, caFile, 2))) {
        assertThat(cipher(database)).isNotEmpty();

        mariaDb.run("", "SET GLOBAL read_only = ON");
        awaitStatus(database, "read-only");
        mariaDb.close();
        awaitStatus(database, "refused");
        mariaDb.start();
        awaitStatus(database, "ready: MariaDB");

        assertThat(cipher(database)).isNotEmpty();
      }
    }
  }

  private static String cipher(MetadataDatabase database) {
    return database.transact(
        connection ->
            JdbcStatements.find(
                    connection, "SHOW STATUS LIKE 'Ssl_cipher'", row -> row.getString(2))
                .orElseThrow());
  }

  private static void awaitStatus(MetadataDatabase database, String expected) {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (!status(database).contains(expected) && System.nanoTime() < deadline) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
    assertThat(status(database)).contains(expected);
  }

  private static String status(MetadataDatabase database) {
    try {
      return "ready: " + database.checkReady();
    } catch (WeirException e) {
      return e.getMessage();
    }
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
