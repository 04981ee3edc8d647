package dev.weir.dist.cli;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.dist.Architecture;
import dev.weir.dist.Checkout;
import dev.weir.dist.Tools;
import dev.weir.dist.deploy.Deployment;
import dev.weir.dist.deploy.KubeContext;
import dev.weir.dist.image.ImageLocation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./weir deploy}: from a clone to a running Warehouse in the current kubectl context. */
@Command(
    name = "weir deploy",
    mixinStandardHelpOptions = true,
    usageHelpWidth = 100,
    description = {
      "Build the images for the nodes of the current kubectl context, install or upgrade the"
          + " operator with Helm, and apply the quickstart if the cluster has no Warehouse.",
      "kind and minikube receive the images directly. Other clusters need --repository.",
      ""
    })
public final class DeployCommand implements Callable<Integer> {
  @Mixin ImageOptions options = new ImageOptions();

  @Option(
      names = "--repository",
      paramLabel = "PREFIX",
      description = "Push the images under this prefix, from which the nodes pull them.")
  @Nullable String repository;

  @Option(names = "--operator-only", description = "Do not apply the quickstart.")
  boolean operatorOnly;

  @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A value of the Helm chart.")
  List<String> values = new ArrayList<>();

  @Option(
      names = {"--values", "-f"},
      paramLabel = "FILE",
      description = "A file with values of the Helm chart.")
  List<Path> valueFiles = new ArrayList<>();

  @Option(
      names = "--training",
      description = "Add the JVM's startup caches: a slower build, and faster pod starts.")
  boolean training;

  /** Runs the command and exits the JVM with its exit code. */
  public static void main(String[] args) {
    LaunchContext.exit(new DeployCommand(), args);
  }

  @Override
  public Integer call() throws IOException {
    Tools.requireHelm("install the chart");
    KubeContext context = KubeContext.current();
    List<Architecture> architectures = options.architectures(context.architectures());
    check(context, architectures);
    List<String> helmOptions = new ArrayList<>();
    valueFiles.forEach(file -> helmOptions.add("--values=" + file));
    values.forEach(value -> helmOptions.add("--set=" + value));
    Deployment.checkValues(new Checkout(LaunchContext.root()), helmOptions);
    System.out.println(
        (options.checkOnly ? "checking" : "deploying to")
            + " the kubectl context "
            + context.name());
    Deployment deployment = new Deployment(context, options.images(architectures, training));
    if (options.checkOnly) {
      return 0;
    }
    List<ImageLocation> images =
        repository == null
            ? deployment.load(context.loader().orElseThrow())
            : deployment.push(repository);
    deployment.installOperator(images, helmOptions);
    boolean skipQuickstart = operatorOnly || !deployment.watchesQuickstart();
    List<String> warehouses = skipQuickstart ? List.of() : deployment.listWarehouses();
    if (skipQuickstart
        || !(warehouses.isEmpty() || warehouses.equals(List.of(Deployment.QUICKSTART)))) {
      System.out.println(
          "\nThe operator is ready. No resource was applied; see kubectl get warehouses -A.");
      return 0;
    }
    // Applying it again would revert the user's changes.
    if (warehouses.isEmpty()) {
      deployment.applyQuickstart();
    }
    deployment.awaitQuickstart();
    System.out.printf(
        """

        Weir is ready. Print the administrator's token, then sign in at http://127.0.0.1:7400:
          %1$s get secret lake-admin -o go-template='{{.data.token | base64decode}}'
          %1$s port-forward service/lake-web 7400:7400
        """,
        "kubectl --context '" + context.name().replace("'", "'\\''") + "' -n default");
    return 0;
  }

  private void check(KubeContext context, List<Architecture> architectures) {
    if (architectures.isEmpty()) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "context " + context.name() + " has no node that runs Linux on amd64 or arm64",
          "Add a node. If the cluster creates nodes on demand, name their --platform.");
    }
    if (repository != null) {
      options.checkPush(repository, "latest");
    } else if (context.loader().isEmpty() || architectures.size() > 1) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          context.loader().isEmpty()
              ? "context "
                  + context.name()
                  + " is neither kind nor minikube, so it needs a registry"
              : "images for several platforms need a registry",
          "Add --repository with a prefix that you can push to and the nodes can pull from, such as"
              + " registry.example.com/team.");
    } else {
      Tools.require(context.loader().get().program(), "load the images into the nodes");
    }
  }
}
