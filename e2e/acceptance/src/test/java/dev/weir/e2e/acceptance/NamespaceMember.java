package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.build.HostCommand;
import dev.weir.operator.runtime.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Manages the resources of one namespace.
 *
 * @param kubectl kubectl as the member; null in standalone mode, where the administrator submits
 *     every resource
 */
record NamespaceMember(
    String namespace, HostCommand kubectl, AcceptanceRestClient admin, Path folder) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Applies resources without waiting for them. */
  void apply(String yaml) throws Exception {
    if (kubectl == null) {
      admin.call("PUT", "/api/v1/resources", yaml);
    } else {
      Path file = Files.writeString(folder.resolve("team-" + namespace + ".yaml"), yaml);
      kubectl.and("apply", "-f", file.toString()).run("apply in " + namespace);
    }
  }

  JsonNode get(String kind, String name) throws Exception {
    return kubectl == null
        ? admin.call("GET", path(kind, name), null)
        : JSON.readTree(
            kubectl.and("get", kind, name, "-n", namespace, "-o", "json").run("get " + name));
  }

  void delete(String kind, String... names) throws Exception {
    if (kubectl != null) {
      kubectl.and("delete", "-n", namespace, kind).and(names).run("delete in " + namespace);
      return;
    }
    for (String name : names) {
      admin.call("DELETE", path(kind, name), null);
    }
  }

  /** Waits for a reason of the Ready condition. */
  void await(String kind, String name, String reason) throws Exception {
    Eventually.holds(
        () ->
            assertThat(get(kind, name).at("/status/conditions"))
                .as("%s %s/%s", kind, namespace, name)
                .anyMatch(
                    condition ->
                        condition.path("type").asText().equals("Ready")
                            && condition.path("reason").asText().equals(reason),
                    reason));
  }

  private String path(String kind, String name) {
    return "/api/v1/resources/" + kind + "/" + name + "?namespace=" + namespace;
  }
}
