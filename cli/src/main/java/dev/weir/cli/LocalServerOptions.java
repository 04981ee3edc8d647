package dev.weir.cli;

import picocli.CommandLine.Option;

/**
 * The options of commands that start, stop or check the local server. These commands take a data
 * directory but no server URL.
 */
final class LocalServerOptions extends DataDirectoryOption {
  /** Accepts and ignores {@code --url}, for compatibility with existing scripts. */
  @Option(names = "--url", hidden = true)
  void warnOfUrl(String unused) {
    System.err.println(
        "--url is ignored: this command works on a local data directory. Use --data.");
  }
}
