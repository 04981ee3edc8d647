package dev.weir.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.connection.Connection;
import dev.weir.crds.yaml.ResourceParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests the settings that the resource of a catalog or bucket sends. */
class ConnectionKindTest {
  private static JsonNode settings(String fixture) throws IOException {
    String yaml =
        Files.readString(Path.of("../../crds/src/test/resources/fixtures/connection", fixture));
    Connection connection = (Connection) ResourceParser.parse(fixture, yaml).getFirst().resource();
    return JsonMappers.STRICT.readTree(ConnectionKind.settings(connection.getSpec()).toString());
  }

  @Test
  void shouldSendACatalogWithoutTheLimitsOfDatabases() throws IOException {
    JsonNode settings = settings("valid-iceberg.yaml");
    assertThat(settings.fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder(
            "type", "catalog", "readOnly", "secret", "requireTls", "timeoutSeconds");
    assertThat(settings.at("/catalog/auth").asText()).isEqualTo("OAuth2");
    assertThat(settings.at("/catalog/allowedLocations/0").asText())
        .isEqualTo("s3://lake/warehouse");
  }

  @Test
  void shouldSendAWritableBucket() throws IOException {
    assertThat(settings("valid-bucket.yaml").toString())
        .contains(
            "\"readOnly\":false",
            "\"refreshSeconds\":0",
            "\"name\":\"trips\"",
            "https://s3.example.com");
  }
}
