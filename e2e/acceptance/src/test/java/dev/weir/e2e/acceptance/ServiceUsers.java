package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.testing.TestingBrowser;
import dev.weir.operator.runtime.Eventually;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;

/** The acceptance step that queries with a service user's token, rotates it and prunes the user. */
final class ServiceUsers {
  private static final String NAME = "meterbot";
  private static final String SECRET = NAME + "-token";

  private final AcceptanceSuite suite;

  private ServiceUsers(AcceptanceSuite suite) {
    this.suite = suite;
  }

  static void verify(AcceptanceSuite suite) throws Exception {
    ServiceUsers step = new ServiceUsers(suite);
    String first = step.rotate("trigger: first", "");
    suite.admin.sql("CREATE TABLE meterbot_readings AS SELECT 1 AS id");
    suite.admin.sql("CREATE ROLE meterbots");
    suite.admin.sql("GRANT SELECT ON meterbot_readings TO ROLE meterbots");
    suite.admin.sql("GRANT ROLE meterbots TO USER " + NAME);

    String second = step.rotate("trigger: second", first);
    step.assertReads(first);
    step.assertReads(second);

    String third = step.rotate("trigger: third, overlap: 0s", second);
    step.awaitRevoked(second);
    step.assertReads(third);

    if (suite.target instanceof PodTarget pods) {
      pods.kubectl().and("delete", "serviceuser", NAME).run("delete the service user");
    } else {
      suite.admin.call("DELETE", "/api/v1/resources/ServiceUser/" + NAME, null);
    }
    step.awaitRevoked(third);
  }

  private String rotate(String rotation, String previous) throws Exception {
    String yaml =
        "apiVersion: weir.dev/v1alpha1\nkind: ServiceUser\nmetadata: {name: %s}\nspec: {warehouseRef: {name: %s}, rotation: {%s}}\n"
            .formatted(NAME, AcceptanceTarget.WAREHOUSE, rotation);
    suite.target.apply(Files.writeString(suite.folder.resolve("service-user.yaml"), yaml));
    Eventually.holds(() -> assertThat(loadToken()).isNotEqualTo(previous));
    return loadToken();
  }

  private String loadToken() throws IOException {
    return suite.target instanceof PodTarget
        ? new String(
            Base64.getDecoder()
                .decode(suite.target.get("Secret", SECRET).at("/data/token").asText()),
            StandardCharsets.UTF_8)
        : Files.readString(suite.folder.resolve("home/.weir/secrets/" + SECRET + "/token"));
  }

  private void assertReads(String token) throws Exception {
    try (AcceptanceRestClient client = AcceptanceRestClient.at(suite.target.web(), token)) {
      assertThat(client.sql("SELECT count(*) FROM meterbot_readings")).hasToString("[[1]]");
    }
  }

  private void awaitRevoked(String token) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(suite.target.web().resolve("/api/v1/session"))
            .header("Authorization", "Bearer " + token);
    Eventually.holds(
        () -> assertThat(TestingBrowser.exchange(request).statusCode()).isEqualTo(401));
  }
}
