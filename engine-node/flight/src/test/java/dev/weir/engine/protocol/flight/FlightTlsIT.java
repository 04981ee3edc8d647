package dev.weir.engine.protocol.flight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.component.TestingCertificate;
import dev.weir.contracts.config.FlightConfig;
import dev.weir.contracts.error.WeirException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class FlightTlsIT {
  @TempDir Path folder;

  private FlightConfig config(boolean plaintext) {
    return FlightConfig.defaults(0)
        .withTls(new FlightConfig.Tls("127.0.0.1", 0, folder.resolve("served")), plaintext);
  }

  private static Connection connect(String url, Path trusted) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:arrow-flight-sql://localhost:%d?useEncryption=true&tlsRootCerts=%s&token=%s"
            .formatted(
                URI.create(url).getPort(), trusted.resolve("tls.crt"), TestingFlightSqlServer.ADA));
  }

  private static long count(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT count(*) FROM range(7)")) {
      rows.next();
      return rows.getLong(1);
    }
  }

  private static boolean isAccepted(String url, Path trusted) {
    try (Connection connection = connect(url, trusted)) {
      return count(connection) == 7;
    } catch (SQLException refused) {
      return false;
    }
  }

  @Test
  @Tag("long")
  void shouldServeBothPortsAndReloadTheCertificate() throws Exception {
    // Given
    TestingCertificate first = TestingCertificate.create(folder, "RSA");
    TestingCertificate second = TestingCertificate.create(folder, "EC");
    Path trustsFirst = first.writeTo(folder.resolve("first"));
    Path trustsSecond = second.writeTo(folder.resolve("second"));
    first.writeTo(folder.resolve("served"));
    try (TestingFlightSqlServer server = new TestingFlightSqlServer(config(true));
        Connection plaintext = server.connect();
        Connection open = connect(server.urls().getLast(), trustsFirst)) {
      String url = server.urls().getLast();
      assertThat(count(plaintext)).isEqualTo(7);
      assertThat(count(open)).isEqualTo(7);
      assertThat(isAccepted(url, trustsSecond)).isFalse();

      // When
      second.writeTo(folder.resolve("served"));

      // Then
      while (!isAccepted(url, trustsSecond)) {
        assertThat(count(open)).isEqualTo(7);
      }
      assertThat(isAccepted(url, trustsFirst)).isFalse();
      assertThat(count(open)).isEqualTo(7);
    }
  }

  @Test
  void shouldServeNoPlaintextIfItIsTurnedOff() throws Exception {
    Path served = TestingCertificate.create(folder, "EC").writeTo(folder.resolve("served"));

    try (TestingFlightSqlServer server = new TestingFlightSqlServer(config(false))) {
      assertThat(server.urls()).singleElement().asString().startsWith("grpc+tls://");
      assertThat(isAccepted(server.urls().getFirst(), served)).isTrue();
      assertThatThrownBy(() -> count(server.connect())).isInstanceOf(SQLException.class);
    }
  }

  @Test
  void shouldNotStartWithoutACertificate() {
    assertThatThrownBy(() -> new TestingFlightSqlServer(config(true)))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining("cannot load a TLS certificate");
  }
}
