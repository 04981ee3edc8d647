package dev.weir.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code weir search}. */
@Command(
    name = "search",
    description = "Look after the index in which Ctrl K finds things.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = SearchRebuildCommand.class,
    footer = {"", "  ./weir search rebuild"})
final class SearchCommand implements Runnable {
  @Spec CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "A command is missing: rebuild writes the search index anew.");
  }
}
