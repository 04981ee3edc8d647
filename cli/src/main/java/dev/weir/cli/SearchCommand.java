package dev.weir.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code weir search}. */
@Command(
    name = "search",
    description = "Manage the search index of the web UI (Ctrl+K).",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = SearchRebuildCommand.class,
    footer = {"", "  ./weir search rebuild"})
final class SearchCommand implements Runnable {
  @Spec CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "Missing subcommand. Use rebuild to rebuild the search index.");
  }
}
