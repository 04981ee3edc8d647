package dev.weir.e2e.stack;

import dev.weir.build.BuildCache;
import dev.weir.build.Progress;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.dist.cli.LaunchContext;
import dev.weir.e2e.cluster.ClusterSpec;
import dev.weir.e2e.cluster.build.ClusterBinaries;
import dev.weir.e2e.cluster.local.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code ./weir cluster up}. */
@Command(
    name = "up",
    mixinStandardHelpOptions = true,
    description = {
      "Start a cluster and wait until it is ready. It runs until ./weir cluster down.",
      "Pods can only use preloaded images: the cluster has no registry and no outbound "
          + "network.",
      "With --weir, the images of this checkout are preloaded and Helm installs the " + "operator."
    })
final class ClusterUpCommand implements Callable<Integer> {
  @ParentCommand ClusterCommand cluster = new ClusterCommand();

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "" + ClusterSpec.DEFAULT_NODES,
      description =
          "Number of nodes, up to 9; 0 for a control plane only (default: ${DEFAULT-VALUE}).")
  int nodes = ClusterSpec.DEFAULT_NODES;

  @Option(names = "--weir", description = "Build Weir's images and install its operator.")
  boolean weir;

  @Option(
      names = "--training",
      description = "Add the JVM's startup caches to Weir's images, which takes minutes.")
  boolean training;

  @Override
  public Integer call() throws IOException {
    if (weir && nodes == 0) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "--weir requires at least one node",
          "Omit --weir, or set --nodes to 1 or more.");
    }
    if (training && !weir) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "--training applies only to Weir's images",
          "Add --weir, or omit --training.");
    }
    Path clone = LaunchContext.root();
    ClusterBinaries binaries =
        new ClusterBinaries(
            BuildCache.ofUser(), clone.resolve("e2e/cluster/go"), new Progress(System.out));
    ClusterSpec spec =
        new ClusterSpec(
            cluster.name,
            cluster.parent,
            nodes,
            weir ? new TestImages(clone, binaries, training).all() : List.of());
    System.out.println("starting cluster " + spec.name());
    LocalCluster started = cluster.clusters().up(spec);
    Path programs = Files.createDirectories(started.folder().resolve("bin"));
    Files.createSymbolicLink(programs.resolve("kubectl"), binaries.kubectl());
    Files.createSymbolicLink(programs.resolve("helm"), binaries.helm());
    if (weir) {
      new WeirRelease(clone, binaries).install(started.kubeconfig(), List.of());
      System.out.println("Weir's operator is ready in namespace " + WeirRelease.NAMESPACE);
    }
    System.out.printf(
        """

        Use it:
          export KUBECONFIG=%s
          export PATH=%s:%s:$PATH
          %s
        Logs and other files: %s
        Stop it: ./weir cluster down --name %s
        """,
        started.kubeconfig(),
        programs,
        clone,
        weir ? "kubectl apply -f examples/kubernetes/quickstart" : "kubectl get nodes",
        started.folder(),
        started.name());
    return 0;
  }
}
