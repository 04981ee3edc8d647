package dev.weir.e2e.cluster.local;

import dev.weir.build.BuildCache;
import dev.weir.build.HostCommand;
import dev.weir.build.VirtualEnvironments;
import dev.weir.e2e.cluster.ClusterSpec;
import dev.weir.e2e.cluster.build.ClusterBinaries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Checks the host prerequisites of a test cluster. */
public final class HostPrerequisites {
  private static final List<String> REQUIRED_COMMANDS =
      List.of("apt-get", "dpkg-deb", "ip", "nsenter", "setsid", "sysctl", "unshare");

  private HostPrerequisites() {}

  /** Describes each missing prerequisite for running nodes with real pods. Empty if all are met. */
  public static List<String> missingForNodes() {
    List<String> missing = new ArrayList<>(missingForControlPlane());
    missing.addAll(missingForClients());
    if (!isRoot()) {
      missing.add("root: nodes need namespaces, mounts and cgroups (run it with sudo)");
    }
    REQUIRED_COMMANDS.stream()
        .filter(program -> !HostCommand.exists(program))
        .map(program -> "the command " + program + " (Debian: iproute2, util-linux, procps)")
        .forEach(missing::add);
    Path cache = BuildCache.ofUser().folder();
    if (ClusterSpec.isHiddenInNodes(cache)) {
      missing.add(
          "a cache directory that is visible to nodes, unlike " + cache + ": set XDG_CACHE_HOME");
    }
    return missing;
  }

  /** Describes each missing prerequisite for a control-plane-only cluster. */
  public static List<String> missingForControlPlane() {
    if (!System.getProperty("os.name").equals("Linux")) {
      return List.of("Linux: the cluster does not run on other operating systems");
    }
    return missingForExecutables("kubernetes");
  }

  /**
   * Describes each missing prerequisite for executables that are built with Go.
   *
   * @param programs their cache entry names, such as {@code helm} or {@code flux}
   */
  public static List<String> missingForExecutables(String... programs) {
    return Arrays.stream(programs)
        .filter(program -> !HostCommand.exists("go") && !isBuilt(program))
        .map(program -> "Go 1.27 or newer on the PATH, to build " + program + " once")
        .toList();
  }

  /**
   * Describes each missing prerequisite for obtaining kubectl and Helm. They are downloaded if
   * prebuilt executables are available, and otherwise built with Go.
   */
  public static List<String> missingForClients() {
    if (!ClusterBinaries.hasPrebuiltClients()) {
      return missingForExecutables("kubectl", "helm");
    }
    return HostCommand.exists(VirtualEnvironments.INTERPRETER) || isBuilt("clients")
        ? List.of()
        : List.of(VirtualEnvironments.INTERPRETER + " on the PATH, to fetch kubectl and Helm once");
  }

  static boolean isRoot() {
    try (Stream<String> lines = Files.lines(Path.of("/proc/self/status"))) {
      return lines.anyMatch(
          line -> line.startsWith("Uid:") && line.split("\\s+", -1)[2].equals("0"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isBuilt(String program) {
    try (Stream<Path> entries = Files.list(BuildCache.ofUser().folder())) {
      return entries.anyMatch(entry -> entry.getFileName().toString().startsWith(program + "-"));
    } catch (IOException noCache) {
      return false;
    }
  }
}
