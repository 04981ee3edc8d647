package dev.weir.e2e.cluster.local;

import dev.weir.e2e.cluster.ClusterSpec;
import dev.weir.e2e.cluster.build.BuildCache;
import dev.weir.e2e.cluster.build.ClusterBinaries;
import dev.weir.e2e.cluster.process.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** What a cluster needs of this machine. */
public final class Preconditions {
  private static final List<String> PROGRAMS =
      List.of("apt-get", "dpkg-deb", "ip", "nsenter", "setsid", "sysctl", "unshare");

  private static final List<String> PARTS_OF_WEIR =
      List.of("kubernetes", "coredns", "node", "tools", "minio");

  private Preconditions() {}

  /** What is missing for nodes with real pods, each a sentence; empty when nothing is. */
  public static List<String> missingForNodes() {
    List<String> missing = new ArrayList<>(missingForControlPlane());
    if (!isRoot()) {
      missing.add("root: nodes need namespaces, mounts and cgroups (run it with sudo)");
    }
    PROGRAMS.stream()
        .filter(program -> !Command.exists(program))
        .map(program -> "the program " + program + " (Debian: iproute2, util-linux, procps)")
        .forEach(missing::add);
    Path cache = BuildCache.ofUser().folder();
    if (ClusterSpec.isHiddenInNodes(cache)) {
      missing.add("a cache that nodes can see instead of " + cache + ": set XDG_CACHE_HOME");
    }
    return missing;
  }

  /** What is missing for a control plane alone. */
  public static List<String> missingForControlPlane() {
    if (!System.getProperty("os.name").equals("Linux")) {
      return List.of("Linux: the cluster runs on no other system");
    }
    return missingForPrograms("kubernetes");
  }

  /**
   * What is missing for programs that are built with Go.
   *
   * @param programs their names in the cache: {@code helm}, {@code flux}
   */
  public static List<String> missingForPrograms(String... programs) {
    return Arrays.stream(programs)
        .filter(program -> !Command.exists("go") && !isBuilt(program))
        .map(program -> "Go 1.24 or newer on the PATH, to build " + program + " once")
        .toList();
  }

  /** What is missing for kubectl and Helm, which are fetched where there are ready ones. */
  public static List<String> missingForClients() {
    if (!ClusterBinaries.hasReadyClients()) {
      return missingForPrograms("kubectl", "helm");
    }
    return Command.exists("python3") || isBuilt("clients")
        ? List.of()
        : List.of("python3 with venv, to fetch kubectl and Helm once (Debian: python3-venv)");
  }

  /**
   * What a cluster with Weir on its nodes needs that was never built here. To build all of it takes
   * a quarter of an hour.
   */
  public static List<String> notBuiltForWeir() {
    return PARTS_OF_WEIR.stream().filter(program -> !isBuilt(program)).toList();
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
    } catch (IOException never) {
      return false;
    }
  }
}
