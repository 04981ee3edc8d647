package dev.weir.dist.image;

import dev.weir.dist.Checkout;
import dev.weir.dist.oci.ImageFile;
import dev.weir.dist.oci.ImageName;
import dev.weir.dist.training.StartupCaches;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One of Weir's two images. */
public enum WeirImage {
  OPERATOR("weir-operator", Checkout.OPERATOR, "image"),
  /** The image that every data plane pod runs. */
  SERVER("weir", Checkout.SERVER, "dataPlane");

  /** The directory of Weir's files in an image. */
  static final String HOME = "opt/weir";

  /**
   * The file with {@link #FLAGS}, which {@code weir-server} also names. Unlike the command line, it
   * has a lower precedence than {@code JDK_JAVA_OPTIONS}.
   */
  static final String FLAGS_FILE = HOME + "/jvm.flags";

  /** The JVM exits if the AOT cache's objects, about 9 MB, exceed the initial old generation. */
  static final String FLAGS = "MinHeapSize=32m\n";

  /** A non-root user, as the restricted Pod Security Standard requires. */
  private static final String USER = "10001:10001";

  private final String shortName;
  private final String module;
  private final String chartKey;

  WeirImage(String shortName, String module, String chartKey) {
    this.shortName = shortName;
    this.module = module;
    this.chartKey = chartKey;
  }

  /** Returns the last part of the image's repository. */
  public String shortName() {
    return shortName;
  }

  /** Returns the image's name under a repository prefix. */
  public ImageName nameIn(String prefix, String tag) {
    return ImageName.of(prefix, shortName, tag);
  }

  /** Returns the key of the chart's values that configures the image. */
  public String chartKey() {
    return chartKey;
  }

  String module() {
    return module;
  }

  /**
   * Returns the process of the image.
   *
   * @param trained whether the image has an AOT cache
   */
  ImageFile.Startup startup(boolean trained) {
    // The JVM and DuckDB fall back to HOME for a user ID that has no passwd entry.
    return new ImageFile.Startup(
        this == SERVER ? List.of("/" + HOME + "/bin/weir-server") : operatorCommand(trained),
        USER,
        Map.of("HOME", "/tmp", "LANG", "C.UTF-8"));
  }

  /**
   * Returns the operator's command line. The training run and normal runs must use the same JVM
   * options, apart from the option that names the AOT cache. Otherwise the JVM silently starts
   * without the cache.
   */
  private static List<String> operatorCommand(boolean trained) {
    List<String> command = new ArrayList<>(List.of("java"));
    if (trained) {
      command.add("-XX:AOTCache=/" + StartupCaches.CACHE);
    }
    command.addAll(
        List.of(
            // Cached machine code would be specific to the CPU that built the image.
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-AOTAdapterCaching",
            "-Xlog:aot*=off",
            "-Xlog:cds*=off",
            "-XX:+UseSerialGC",
            "-XX:MaxRAMPercentage=50",
            "-XX:Flags=/" + FLAGS_FILE,
            "-XX:TieredStopAtLevel=1",
            "-XX:+ExitOnOutOfMemoryError",
            "-Dsun.net.inetaddr.ttl=5",
            "-Dsun.net.inetaddr.negative.ttl=1",
            "-jar",
            "/" + HOME + "/app/quarkus-run.jar"));
    return command;
  }
}
