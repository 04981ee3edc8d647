package dev.weir.e2e.cluster;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.e2e.cluster.image.ContainerImage;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The specification of a test cluster.
 *
 * @param name at most 20 lower-case letters, digits and dashes; unique on the host
 * @param parent the directory in which the cluster's directory, named after the cluster, is created
 * @param nodes the number of nodes, at most 9; 0 starts only a control plane, which does not
 *     require root
 * @param images the images to preload on the nodes, in addition to the base images
 */
public record ClusterSpec(String name, Path parent, int nodes, List<ContainerImage> images) {
  /** The default number of nodes. */
  public static final int DEFAULT_NODES = 2;

  private static final int NODES_MAX = 9;
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,18}[a-z0-9])?");
  // Each node mounts its own directories at these paths, so the host's files there are not visible
  // inside a node.
  private static final List<String> HIDDEN_IN_NODES = List.of("/run", "/var/log", "/var/lib");

  public ClusterSpec {
    if (!NAME.matcher(name).matches()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "invalid cluster name \"" + name + "\"",
          "Use up to 20 lower-case letters, digits and dashes, for example: --name lab-2");
    }
    if (nodes < 0 || nodes > NODES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "unsupported number of nodes: " + nodes,
          "Specify 1 to "
              + NODES_MAX
              + " nodes, or 0 for a control plane only, for example: --nodes 2");
    }
    parent = parent.toAbsolutePath().normalize();
    if (isHiddenInNodes(parent)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "cannot create a cluster in " + parent + ": its nodes mount their own " + HIDDEN_IN_NODES,
          "Specify another directory with --dir, for example under your home directory.");
    }
    images = List.copyOf(images);
  }

  /**
   * Returns whether a host directory is invisible inside nodes, because nodes mount their own
   * directory over it.
   */
  public static boolean isHiddenInNodes(Path folder) {
    return HIDDEN_IN_NODES.stream().anyMatch(folder::startsWith);
  }

  /** Returns the specification of a two-node cluster in the user's state directory. */
  public static ClusterSpec named(String name) {
    return new ClusterSpec(name, defaultParent(), DEFAULT_NODES, List.of());
  }

  /** Returns {@code $XDG_STATE_HOME/weir/clusters}, or {@code ~/.local/state/weir/clusters}. */
  public static Path defaultParent() {
    String configured = System.getenv("XDG_STATE_HOME");
    Path home =
        configured == null || configured.isBlank()
            ? Path.of(System.getProperty("user.home"), ".local", "state")
            : Path.of(configured);
    return home.resolve("weir").resolve("clusters");
  }
}
