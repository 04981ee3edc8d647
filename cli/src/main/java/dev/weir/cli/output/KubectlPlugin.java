package dev.weir.cli.output;

import org.jspecify.annotations.Nullable;

/**
 * The environment variables that the {@code kubectl-weir} script sets when it runs the CLI against
 * a cluster. They are internal to the script and the CLI; each is null when the CLI is run
 * directly.
 */
public final class KubectlPlugin {
  private KubectlPlugin() {}

  /**
   * Returns the local URL that kubectl forwards to the server in the cluster. The URL is valid only
   * while this command runs.
   */
  public static @Nullable String url() {
    return System.getenv("WEIR_PLUGIN_URL");
  }

  /**
   * Returns the command prefix that targets the same Warehouse, such as {@code kubectl weir -n
   * sales}.
   */
  static @Nullable String command() {
    return System.getenv("WEIR_PLUGIN_COMMAND");
  }

  /** Returns the Kubernetes namespace of the Warehouse. Set only for {@code diff}. */
  public static @Nullable String namespace() {
    return System.getenv("WEIR_PLUGIN_NAMESPACE");
  }

  /** Returns the file in which {@code login} stores the token for the Warehouse. */
  public static @Nullable String loginFile() {
    return System.getenv("WEIR_PLUGIN_LOGIN");
  }
}
