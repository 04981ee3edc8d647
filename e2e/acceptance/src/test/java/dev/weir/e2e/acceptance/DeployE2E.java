package dev.weir.e2e.acceptance;

import static dev.weir.e2e.acceptance.CloneCommands.BINARIES;
import static dev.weir.e2e.acceptance.CloneCommands.CLONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.weir.build.HostCommand;
import dev.weir.build.WorkDirectory;
import dev.weir.dist.oci.BaseImage;
import dev.weir.e2e.cluster.local.HostPrerequisites;
import dev.weir.e2e.stack.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code ./weir deploy} without a registry, with a stand-in for the {@code kind} command. */
@Tag("long")
class DeployE2E {
  @Test
  void shouldLoadTheImagesAndStartTheQuickstartOnlyOnce() throws Exception {
    List<String> missing = HostPrerequisites.missingForNodes();
    assumeTrue(missing.isEmpty(), () -> "NOT TESTED: no local cluster; it lacks " + missing);
    try (WorkDirectory work = WorkDirectory.in(Path.of("target").toAbsolutePath());
        EmptyCluster cluster = new EmptyCluster()) {
      String node = cluster.local().nodes().getFirst();
      HostCommand deploy =
          cluster
              .command(CLONE.resolve("weir").toString(), "deploy", "--base")
              .and(BaseImage.FILE + new TestImages(CLONE, BINARIES, false).baseFile());
      assertThatThrownBy(() -> deploy.run("deploy")).hasMessageContaining("needs a registry");
      cluster
          .command("kubectl", "patch", "node", node, "--patch")
          .and("{\"spec\": {\"providerID\": \"kind://docker/lab/lab-control-plane\"}}")
          .run("mark the node as kind's");
      HostCommand withKind =
          deploy.with(
              "PATH",
              writeKind(work, cluster.local().importCommand(node)) + ":" + CloneCommands.path());
      assertThatThrownBy(() -> withKind.and("--set", "replica=2").run("deploy"))
          .hasMessageContaining("replica")
          .hasMessageNotContaining("base image");
      assertThatThrownBy(() -> withKind.and("--set", "image.tag=x").run("deploy"))
          .hasMessageContaining("images that it builds");

      // When
      String printed = withKind.and("--set", "podLabels.team=data").run("deploy");

      // Then
      assertThat(printed).contains("Weir is ready");
      assertThat(cluster.command(CLONE + "/kubectl-weir", "sql", "SELECT 6 * 7").run("query"))
          .contains("42");

      // When
      cluster.command("kubectl", "scale", "computecluster/default", "--replicas=0").run("scale");
      assertThat(withKind.run("deploy again")).contains("Weir is ready");

      // Then the user's changes remain
      assertThat(
              cluster
                  .command("kubectl", "get", "computecluster/default")
                  .and("-o", "jsonpath={.spec.replicas}")
                  .run("read the replicas"))
          .isEqualToIgnoringNewLines("0");
      assertThat(cluster.command("kubectl", "get", "pods", "-A", "-l", "team=data").run("list"))
          .contains("weir-operator");
    }
  }

  /**
   * Writes a {@code kind} that imports with the node's ctr, as kind does. Returns its directory.
   */
  private static Path writeKind(WorkDirectory work, HostCommand importer) throws IOException {
    Path programs = Files.createDirectory(work.resolve("bin"));
    String command = importer.arguments().stream().collect(Collectors.joining("' '", "'", "'"));
    Path kind =
        Files.writeString(
            programs.resolve("kind"),
            """
            #!/bin/sh
            [ "$1 $2 $3" = "load image-archive --name=lab" ] || exit 2
            PATH="%s:$PATH" exec %s "$4"
            """
                .formatted(BINARIES.tools().resolve("usr/bin"), command));
    assertThat(kind.toFile().setExecutable(true)).isTrue();
    return programs;
  }
}
