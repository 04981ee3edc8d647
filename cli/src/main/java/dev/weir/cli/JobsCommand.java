package dev.weir.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code weir jobs}. */
@Command(
    name = "jobs",
    description =
        "Manage background jobs, such as scheduled notebooks and statements run with " + "--async.",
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
        spec.commandLine(),
        "Missing subcommand. Use ls to list jobs; the other subcommands take a job ID.");
  }
}
