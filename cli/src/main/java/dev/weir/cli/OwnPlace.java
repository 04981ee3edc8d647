package dev.weir.cli;

import picocli.CommandLine.Option;

/** The data folder of a command that starts, stops or checks the Weir of this machine. */
final class OwnPlace extends Place {
  /** Scripts may pass it, since all commands took it once. */
  @Option(names = "--url", hidden = true)
  void warnOfUrl(String unused) {
    System.err.println(
        "--url changes nothing here: the command works on a data folder, see --data.");
  }
}
