package dev.weir.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code weir jobs}. */
@Command(
    name = "jobs",
    description =
        "See and steer what goes on by itself: notebooks with a schedule, statements that were run with"
            + " --async.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      JobListCommand.class,
      JobShowCommand.class,
      JobResultCommand.class,
      JobCancelCommand.class,
      JobRetryCommand.class
    },
    footer = {"", "  ./weir jobs ls --state failed"})
final class JobsCommand implements Runnable {
  @Spec CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "What of the jobs? ls lists them; the others take an ID.");
  }
}
