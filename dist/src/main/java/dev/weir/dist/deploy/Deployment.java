package dev.weir.dist.deploy;

import dev.weir.build.HostCommand;
import dev.weir.build.InputHash;
import dev.weir.build.Progress;
import dev.weir.build.WorkDirectory;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.dist.Checkout;
import dev.weir.dist.image.ImageLocation;
import dev.weir.dist.image.ImageSet;
import dev.weir.dist.image.WeirImage;
import dev.weir.dist.oci.ImageFile;
import dev.weir.dist.oci.ImageName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The steps that install the code of a clone in a cluster. Each can be repeated.
 *
 * @param context the cluster
 * @param images the images for the platforms of its nodes
 */
public record Deployment(KubeContext context, ImageSet images) {
  /** The operator's namespace. */
  public static final String NAMESPACE = "weir-system";

  /** The namespace and name of the quickstart's Warehouse. */
  public static final String QUICKSTART = "default/lake";

  /** The prefix of images that exist only on the nodes. A node never finds them in a registry. */
  private static final String LOADED_PREFIX = "localhost";

  /** Allows for pulling the images over a slow network. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final int TAG_HASH_CHARACTERS = 12;

  /**
   * Checks that the chart accepts options of Helm that set values.
   *
   * @throws WeirException with Helm's message if it does not, or if the options select images
   */
  public static void checkValues(Checkout checkout, List<String> options) throws IOException {
    // Comparing the output also finds the values in files, and accepts a copy of the defaults.
    List<String> defaultImages = new ArrayList<>(options);
    for (WeirImage image : WeirImage.values()) {
      defaultImages.add(
          "--set=%1$s.repository=%2$s,%1$s.tag=,%1$s.digest="
              .formatted(image.chartKey(), image.shortName()));
    }
    if (!render(checkout, options).equals(render(checkout, defaultImages))) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the values set a repository, tag or digest, but this command installs the images that it builds",
          "Remove them from image and dataPlane, and select a registry with --repository. To run"
              + " other images, install the chart with Helm.");
    }
  }

  private static String render(Checkout checkout, List<String> options) throws IOException {
    return KubeContext.read(
        HostCommand.of("helm", "template", "weir", checkout.chart().toString())
            .and("--kube-version=" + Checkout.KUBERNETES_VERSION_MIN)
            .and(options.toArray(String[]::new)),
        "render the chart",
        "Correct --set or --values; charts/weir/values.yaml describes every value.");
  }

  /** Builds the images and pushes them under a repository prefix. */
  public List<ImageLocation> push(String prefix) throws IOException {
    return images.push(prefix, tag());
  }

  /** Builds the images and loads them into the nodes of a local cluster. */
  public List<ImageLocation> load(KubeContext.Loader loader) throws IOException {
    String tag = tag();
    List<ImageLocation> loaded = new ArrayList<>();
    try (WorkDirectory work = WorkDirectory.in(images.builder().cache().folder())) {
      for (WeirImage image : WeirImage.values()) {
        ImageName name = image.nameIn(LOADED_PREFIX, tag);
        Path file = work.resolve(image.shortName() + ".tar");
        images.build(image).getFirst().saveAs(name, file);
        load(loader, name, file);
        loaded.add(new ImageLocation(image, name, ""));
      }
    }
    return loaded;
  }

  private void load(KubeContext.Loader loader, ImageName name, Path file) {
    String hint = "Check that the cluster is running and has free disk space.";
    run(
        HostCommand.of(loader.command()).and(file.toString()),
        "loading " + name + " with " + loader.program(),
        "load " + name,
        hint);
    Optional<String> listed =
        loader.listing().map(command -> HostCommand.of(command).run("list the nodes' images"));
    if (listed.isPresent() && !listed.get().contains(name.toString())) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE, loader.program() + " did not load " + name, hint);
    }
  }

  /** Returns a tag that changes with the content, so that pods are replaced after a change. */
  private String tag() throws IOException {
    InputHash content = new InputHash();
    for (WeirImage image : WeirImage.values()) {
      content.addAll(images.build(image).stream().map(ImageFile::id).toList());
    }
    return checkout().version() + "-" + content.value().substring(0, TAG_HASH_CHARACTERS);
  }

  /**
   * Installs or upgrades the operator and waits until it is ready. An upgrade retains the values of
   * the installed release.
   *
   * @param options further options of {@code helm upgrade}
   */
  public void installOperator(List<ImageLocation> locations, List<String> options)
      throws IOException {
    HostCommand helm =
        context
            .helm("upgrade", "--install", "weir", checkout().chart().toString())
            .and("--namespace=" + NAMESPACE, "--create-namespace", "--reset-then-reuse-values")
            .and("--wait", timeout())
            .and(options.toArray(String[]::new));
    for (ImageLocation location : locations) {
      for (Map.Entry<String, String> value : location.chartValues().entrySet()) {
        helm = helm.and("--set-string=" + value.getKey() + "=" + value.getValue());
      }
    }
    run(
        helm,
        "installing the operator in namespace " + NAMESPACE,
        "install the operator",
        "See kubectl -n %s describe pods. For a private registry, add --set 'image.pullSecrets={NAME}'."
            .formatted(NAMESPACE));
  }

  /** Returns whether the installed operator watches the quickstart's namespace. */
  public boolean watchesQuickstart() throws IOException {
    String watched =
        KubeContext.read(
                context
                    .kubectl("get", "deployment/weir-operator", "--namespace=" + NAMESPACE)
                    .and("-o", "jsonpath={.spec..env[?(@.name=='WEIR_WATCHED_NAMESPACES')].value}"),
                "read the operator's namespaces",
                "Check your permissions, or pass --operator-only.")
            .strip();
    return watched.isEmpty() || List.of(watched.split(",", -1)).contains("default");
  }

  /** Returns the Warehouses of all namespaces, as {@code NAMESPACE/NAME}. */
  public List<String> listWarehouses() throws IOException {
    String purpose = "list the Warehouses";
    String hint = "Check your permissions, or pass --operator-only.";
    KubeContext.read(
        context.kubectl("wait", "--for=condition=Established", "crd/warehouses.weir.dev"),
        purpose,
        hint);
    return KubeContext.read(
            context
                .kubectl("get", "warehouses.weir.dev", "--all-namespaces")
                .and(
                    "-o",
                    "jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name}{\"\\n\"}{end}"),
            purpose,
            hint)
        .lines()
        .toList();
  }

  /** Applies the quickstart. */
  public void applyQuickstart() {
    run(
        context.kubectl("apply", "--filename=" + checkout().quickstart()),
        "applying the quickstart",
        "apply the quickstart",
        "Correct the cause and run the command again, or pass --operator-only.");
  }

  /** Waits until the Warehouse and the ComputeClusters in the quickstart's namespace are ready. */
  public void awaitQuickstart() {
    run(
        context
            .kubectl("wait", "--namespace=default", "warehouses.weir.dev,computeclusters.weir.dev")
            .and("--all", "--for=condition=Ready", timeout()),
        "waiting for the Warehouse and its ComputeCluster",
        "start the quickstart",
        "See kubectl -n default describe warehouses,computeclusters,pods. The quickstart needs a"
            + " default StorageClass, 1 CPU and 3 GiB of memory. For a private registry, add --set"
            + " 'dataPlane.pullSecrets={NAME}'.");
  }

  private void run(HostCommand command, String step, String purpose, String hint) {
    Progress progress = images.builder().progress();
    try {
      // kubectl wait applies its timeout to each of the two resources.
      progress.during(step, () -> command.within(TIMEOUT.multipliedBy(3)).run(purpose));
    } catch (WeirException e) {
      throw new WeirException(e.code(), e.getMessage(), hint, e);
    }
  }

  private static String timeout() {
    return "--timeout=" + TIMEOUT.toMinutes() + "m";
  }

  private Checkout checkout() {
    return images.builder().checkout();
  }
}
