package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.build.HostCommand;
import dev.weir.operator.runtime.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;

/** Manages the resources of one namespace, through kubectl with the member's identity. */
record NamespaceMember(String namespace, HostCommand kubectl, Path folder) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Applies resources without waiting for them. */
  void apply(String yaml) throws Exception {
    Path file = Files.writeString(folder.resolve("team-" + namespace + ".yaml"), yaml);
    kubectl.and("apply", "-f", file.toString()).run("apply in " + namespace);
  }

  JsonNode get(String kind, String name) throws Exception {
    return JSON.readTree(
        kubectl.and("get", kind, name, "-n", namespace, "-o", "json").run("get " + name));
  }

  void delete(String kind, String... names) throws Exception {
    kubectl.and("delete", "-n", namespace, kind).and(names).run("delete in " + namespace);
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
}
