package dev.weir.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code weir audit}. */
@Command(
    name = "audit",
    description = "Read the audit log of allowed and denied actions.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = AuditListCommand.class,
    footer = {"", "  ./weir audit ls --user alice"})
final class AuditCommand implements Runnable {
  @Spec CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "Missing subcommand. Use ls to list the audit log.");
  }
}
