package dev.weir.cli;

import dev.weir.cli.output.CommandSuggestions;
import dev.weir.cli.output.Terminal;
import dev.weir.cli.resource.ApplyCommand;
import dev.weir.cli.resource.DeleteCommand;
import dev.weir.cli.resource.DiffCommand;
import dev.weir.cli.resource.GetCommand;
import dev.weir.cli.standalone.BackupCommand;
import dev.weir.cli.standalone.DoctorCommand;
import dev.weir.cli.standalone.DownCommand;
import dev.weir.cli.standalone.RestoreCommand;
import dev.weir.cli.standalone.UpCommand;
import dev.weir.contracts.error.WeirException;
import java.util.Arrays;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** The {@code weir} command. Exit codes: 0 success, 1 failure, 2 usage error. */
@Command(
    name = "weir",
    description = {
      "An analytics stack defined by custom resources, in standalone mode or on Kubernetes.",
      ""
    },
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      UpCommand.class,
      DownCommand.class,
      StatusCommand.class,
      ApplyCommand.class,
      DiffCommand.class,
      GetCommand.class,
      DeleteCommand.class,
      SqlCommand.class,
      LoadCommand.class,
      SendCommand.class,
      LineageCommand.class,
      LoginCommand.class,
      LogoutCommand.class,
      TokenCommand.class,
      JobsCommand.class,
      ReportsCommand.class,
      AuditCommand.class,
      SearchCommand.class,
      BackupCommand.class,
      RestoreCommand.class,
      DoctorCommand.class,
      AutoComplete.GenerateCompletion.class,
      HelpCommand.class
    },
    footer = {
      "",
      "Start here:",
      "  ./weir up -f examples/flights     a warehouse with three million flights and a dashboard",
      "  ./weir sql \"SELECT origin, count(*) FROM flights GROUP BY 1 ORDER BY 2 DESC LIMIT 5\"",
      "",
      "A source checkout also has these commands: test (all tests), bench (benchmarks),"
          + " cluster (a local Kubernetes cluster),",
      "deploy (to the current kubectl context), images, package (an archive), release. Each"
          + " accepts --help.",
      "Completion for bash and zsh: source <(./weir generate-completion)"
    })
public final class WeirCli {
  private static final int HELP_WIDTH = 110;

  private WeirCli() {}

  /** Runs a command and exits the JVM with its exit code. */
  public static void main(String[] args) {
    System.exit(execute(args));
  }

  /** Runs a command, using the process's standard output and error, and returns its exit code. */
  public static int execute(String... args) {
    CommandLine line = commandLine();
    if (args.length == 0) {
      line.usage(System.out);
      return 0;
    }
    return line.execute(args);
  }

  /** Creates a fresh command line with all subcommands. */
  public static CommandLine commandLine() {
    CommandLine line = new CommandLine(new WeirCli());
    line.setExecutionExceptionHandler((failure, command, result) -> report(failure, command));
    line.setParameterExceptionHandler(WeirCli::explainUsage);
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setUsageHelpWidth(HELP_WIDTH);
    addHelpOption(line);
    line.getCommandSpec()
        .version("weir " + WeirCli.class.getPackage().getImplementationVersion())
        .addOption(
            OptionSpec.builder("-V", "--version")
                .versionHelp(true)
                .description("Print the version and exit.")
                .build());
    return line;
  }

  /**
   * Adds a {@code --help} option to every command, because picocli's {@code help} command does not
   * support nested subcommands. Also adapts the examples in the help text so that they can be run
   * as printed.
   */
  private static void addHelpOption(CommandLine line) {
    CommandSpec command = line.getCommandSpec();
    String[] examples = command.usageMessage().footer();
    command
        .usageMessage()
        .footer(
            Arrays.stream(examples)
                .map(example -> CommandSuggestions.adapt(example, line))
                .toArray(String[]::new));
    if (command.findOption("--help") == null) {
      command.addOption(
          OptionSpec.builder("-h", "--help")
              .usageHelp(true)
              .description("Show this help and exit.")
              .build());
    }
    line.getSubcommands().values().stream()
        .filter(each -> !(each.getCommand() instanceof HelpCommand))
        .forEach(WeirCli::addHelpOption);
  }

  private static int report(Exception failure, CommandLine command) {
    if (failure instanceof WeirException known) {
      Terminal.printFailure(known, command);
    } else {
      System.err.println("INTERNAL: " + failure);
      failure.printStackTrace(System.err);
    }
    return 1;
  }

  private static int explainUsage(ParameterException failure, String[] args) {
    CommandLine command = failure.getCommandLine();
    System.err.println(failure.getMessage());
    CommandSpec spec = command.getCommandSpec();
    if (failure instanceof CommandLine.UnmatchedArgumentException unknown
        && unknown.getUnmatched().stream().anyMatch(argument -> argument.matches("--url(=.*)?"))
        && spec.findOption("--data") != null) {
      System.err.println("Remove --url: this command works on the data directory in --data.");
    } else {
      CommandLine.UnmatchedArgumentException.printSuggestions(failure, command.getErr());
    }
    System.err.println(
        CommandSuggestions.adapt(
            "See: ./" + spec.qualifiedName() + " --help", spec.root().commandLine()));
    return 2;
  }
}
