package dev.weir.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.engine.federation.lake.ConnectionCredentials;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CredentialCipherTest {
  private static final String SETTINGS =
      "{\"type\": \"MySQL\", \"host\": \"db.example\", \"database\": \"shop\"%s}";

  @Test
  void shouldDecryptOnlyForTheSameDestination(@TempDir Path secrets) {
    CredentialCipher cipher = new CredentialCipher(secrets.resolve("new"));
    var credentials = new CredentialCipher.Credentials("reader", " pä'ss\n");
    String sealed = cipher.seal(settings(""), credentials).credentials();

    assertThat(cipher.open(settings(", \"rowsMax\": 1").withCredentials(sealed)))
        .isEqualTo(credentials);
    for (ConnectionSettings changed :
        List.of(
            settings(", \"port\": 1"),
            settings(", \"requireTls\": false"),
            ConnectionSettings.parse("other", SETTINGS.formatted("")),
            ConnectionSettings.parse("shop", SETTINGS.formatted("").replace("db.", "db2.")))) {
      assertThatThrownBy(() -> cipher.open(changed.withCredentials(sealed)))
          .hasMessageContaining("cannot be decrypted");
    }
  }

  @Test
  void shouldRejectCredentialsInTheSettingsOfAStatement() {
    assertThatThrownBy(() -> settings(", \"credentials\": \"hunter2\""))
        .hasMessageContaining("no setting credentials")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void shouldKeepTheCaOfTheSameDestinationUntilItIsRemoved(@TempDir Path secrets) {
    CredentialCipher cipher = new CredentialCipher(secrets.resolve("first"));
    CredentialCipher otherKey = new CredentialCipher(secrets.resolve("second"));
    var token = new ConnectionCredentials("shop", Map.of("token", "new"));
    var removal = ConnectionCredentials.parse("shop", "{\"ca.crt\": \"\"}");
    ConnectionSettings stored =
        cipher.seal(
            settings(""),
            new ConnectionCredentials("shop", Map.of("ca.crt", "pem", "secretKey", "old")));

    assertThat(cipher.openKeys(cipher.seal(settings(""), token, stored)).values())
        .isEqualTo(Map.of("token", "new", "ca.crt", "pem"));
    assertThat(cipher.openKeys(cipher.seal(settings(""), removal, stored)).values()).isEmpty();
    assertThat(cipher.openKeys(cipher.seal(settings(", \"port\": 1"), token, stored)))
        .isEqualTo(token);
    assertThat(otherKey.openKeys(otherKey.seal(settings(""), token, stored))).isEqualTo(token);
  }

  private static ConnectionSettings settings(String fields) {
    return ConnectionSettings.parse("shop", SETTINGS.formatted(fields));
  }
}
