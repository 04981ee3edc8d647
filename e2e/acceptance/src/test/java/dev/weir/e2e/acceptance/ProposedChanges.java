package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.operator.runtime.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The acceptance step that turns a draft of a managed model into a patch and compares its data. */
final class ProposedChanges {
  private static final String MODEL =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Model
      metadata: {name: proposed}
      spec:
        warehouseRef: {name: shop}
        title: Proposed
        table: proposed_sales
        measures:
          - {name: takings, aggregate: Sum, field: gross} # audited
      """;

  private ProposedChanges() {}

  static void run(AcceptanceSuite suite) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    admin.sql("CREATE TABLE proposed_sales AS SELECT 120 AS gross, 100 AS net");
    Path file = Files.writeString(suite.folder.resolve("proposed.yaml"), MODEL);
    suite.target.apply(file);
    Eventually.holds(() -> assertThat(findModel(admin)).isPresent());

    String drafts = "/api/v1/drafts/model/";
    String draft =
        admin.call("POST", drafts + findModel(admin).orElseThrow(), "{}").path("slug").asText();
    String path = "/api/v1/models/" + draft;
    ObjectNode resource = (ObjectNode) admin.call("GET", path, null).path("resource");
    resource.remove("status");
    admin.call("PUT", path, resource.toString().replace("gross", "net"));
    ObjectNode request = resource.objectNode();
    request.putObject("file").put("path", "proposed.yaml").put("text", MODEL);

    assertThat(
            admin
                .call("POST", drafts + draft + "/patch", request.toString())
                .path("patch")
                .asText())
        .endsWith("+    - {name: takings, aggregate: Sum, field: net} # audited\n");
    Path changed =
        Files.writeString(file.resolveSibling("proposal.yaml"), MODEL.replace("gross", "net"));
    String namespace = resource.at("/metadata/namespace").asText();
    assertThat(
            suite.cli(
                "diff", "--markdown", "--default-namespace", namespace, "-f", changed.toString()))
        .contains("| 120 | 100 |");
    assertThat(admin.send("DELETE", path, null).statusCode()).isEqualTo(204);
  }

  private static Optional<String> findModel(AcceptanceRestClient admin) throws Exception {
    return admin.call("GET", "/api/v1/models", null).findValuesAsText("slug").stream()
        .filter(slug -> slug.endsWith("proposed"))
        .findFirst();
  }
}
