package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.operator.runtime.Eventually;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;

/** The acceptance step that signs in with the token in a service user's Secret. */
final class ServiceUsers {
  private static final String USER =
      """
      apiVersion: weir.dev/v1alpha1
      kind: ServiceUser
      metadata: {name: meterbot}
      spec: {warehouseRef: {name: shop}}
      """;

  private ServiceUsers() {}

  static void verify(AcceptanceSuite suite, PodTarget pods) throws Exception {
    pods.apply(Files.writeString(suite.folder.resolve("service-user.yaml"), USER));

    Eventually.holds(() -> assertThat(signIn(pods)).isEqualTo("meterbot"));
    pods.kubectl().and("delete", "serviceuser", "meterbot").run("delete the service user");
  }

  private static String signIn(PodTarget pods) throws Exception {
    byte[] token =
        Base64.getDecoder().decode(pods.get("Secret", "meterbot-token").at("/data/token").asText());
    try (AcceptanceRestClient user =
        AcceptanceRestClient.at(pods.web(), new String(token, StandardCharsets.UTF_8))) {
      return user.call("GET", "/api/v1/session", null).path("principal").asText();
    }
  }
}
