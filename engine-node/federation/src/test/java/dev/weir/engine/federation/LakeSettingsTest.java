package dev.weir.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.StoreLocation;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.federation.lake.ConnectionCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the settings and credentials of Iceberg and Bucket connections. */
class LakeSettingsTest {
  private static final String CATALOG =
      """
      {"type": "Iceberg", "catalog": {"uri": "https://127.0.0.1/api", "auth": "OAuth2",
       "tokenUri": "https://127.0.0.2/token", "allowedLocations": ["s3://lake/gold"]},
       "store": {"endpoint": "https://127.0.0.3", "region": null, "pathStyle": null}}""";
  private static final String BUCKET =
      """
      {"type": "Bucket", "readOnly": false, "bucket": {"tables": [{"schema": null, "name": "t", "path": "/"}],
       "location": "abfss://raw@acme.dfs.core.windows.net/in/"}}""";

  @TempDir Path secrets;

  private static ConnectionSettings parse(String json) {
    return ConnectionSettings.parse("lake", json);
  }

  @Test
  void shouldReadWhatItStoresAndAddNoFieldToADatabase() {
    for (String json : List.of(CATALOG, BUCKET)) {
      assertThat(parse(parse(json).toJson())).isEqualTo(parse(json));
    }
    assertThat(parse("{\"type\": \"MySQL\", \"host\": \"h\", \"database\": \"d\"}").toJson())
        .doesNotContain("readOnly", "refreshSeconds", "store");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      https://127.0.0.2 | http://127.0.0.2               | tokenUri does not use TLS
      https://127.0.0.1 | https://u:sesame@127.0.0.1     | uri is not a valid URL
      s3://lake/gold    | file:///lake                   | not a valid S3 or Azure URL
      gold              | gold/../x                      | not a valid S3 or Azure URL
      gold              | gold?sig=sesame                | cannot contain ?
      "s3://lake/gold"  | ''                             | needs 1 to 100
      OAuth2            | Bearer                         | apply only to OAuth2
      OAuth2            | Basic                          | catalog.auth is not valid
      "store"           | "rowsMax": 1, "store"          | has no setting rowsMax
      "store"           | "readOnly": false, "store"     | only a connection of type Bucket
      "auth"            | "token": "sesame", "auth"      | no setting token
      Iceberg           | Bucket                         | has no setting catalog
      """)
  void shouldRefuseInvalidSettingsWithoutQuotingSecrets(String from, String to, String message) {
    assertThatThrownBy(() -> parse(CATALOG.replace(from, to)))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining("sesame");
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.0.0.2", "127.0.0.3"})
  void shouldBindCredentialsToEveryEndpoint(String host) throws IOException {
    ExternalDatabases databases = new ExternalDatabases(secrets);
    ConnectionCredentials keys =
        ConnectionCredentials.parse("lake", "{\"clientSecret\": \"sesame\"}");
    ConnectionSettings sealed = databases.cipher().seal(parse(CATALOG), keys);
    assertThat(databases.credentials(sealed)).isEqualTo(keys);
    assertThat(sealed.toJson() + keys + keys.redact("bad sesame")).doesNotContain("sesame");
    ConnectionSettings moved =
        parse(CATALOG.replace(host, "127.0.0.4")).withCredentials(sealed.credentials());
    assertThatThrownBy(() -> databases.credentials(moved))
        .hasMessageContaining("cannot be decrypted");

    String withSecret = "{\"secret\": \"s\"," + CATALOG.substring(1);
    assertThatThrownBy(() -> databases.credentials(parse(withSecret)))
        .hasMessageContaining("has no credentials");
    Files.writeString(secrets.resolve("s_clientSecret"), "sesame");
    Files.writeString(secrets.resolve("s_host.lake"), "127.0.0.1\n127.0.0.2\n127.0.0.3");
    assertThat(databases.credentials(parse(withSecret))).isEqualTo(keys);
    assertThatThrownBy(() -> databases.credentials(parse(withSecret.replace(host, "127.0.0.4"))))
        .hasMessageContaining("for another host");
  }

  @Test
  void shouldContainOnlyWholeDirectories() {
    StoreLocation gold = parse(CATALOG).locations().getFirst();
    assertThat(List.of("s3a://lake/gold/", "s3://lake/gold/a=1/f"))
        .map(StoreLocation::parse)
        .allMatch(gold::contains);
    assertThat(List.of("s3://lake/golden", "s3://lake", "s3://lake2/gold"))
        .map(StoreLocation::parse)
        .noneMatch(gold::contains);
  }
}
