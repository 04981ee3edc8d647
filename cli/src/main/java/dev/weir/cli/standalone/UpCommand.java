package dev.weir.cli.standalone;

import dev.weir.cli.option.DataDirectoryOption;
import dev.weir.cli.output.CommandSuggestions;
import dev.weir.cli.output.Terminal;
import dev.weir.cli.resource.ApplyCommand;
import dev.weir.cli.resource.ResourceWaiter;
import dev.weir.cli.resource.YamlFiles;
import dev.weir.client.RestClient;
import dev.weir.config.ServerVariables;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.datadir.DataDirectory;
import dev.weir.datadir.DataDirectoryLock;
import dev.weir.datadir.ProcessRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code weir up}. */
@Command(
    name = "up",
    description = "Start Weir on the data directory, apply resources, and print a sign-in link.",
    footer = {
      "",
      "  ./weir up -f examples/flights       stays in the foreground; Ctrl-C stops it",
      "  ./weir up --detach --port 8400      HTTP on 8400, Flight SQL on 8410"
    })
public final class UpCommand implements Callable<Integer> {
  private static final int DEFAULT_PORT = 7400;
  private static final int FLIGHT_PORT_OFFSET = 10;

  @Mixin DataDirectoryOption target;
  @Spec CommandSpec spec;

  @Option(
      names = {"-f", "--filename"},
      paramLabel = "PATH",
      converter = YamlFiles.Converter.class,
      description =
          "Apply this YAML file or directory, and reapply it whenever it changes. Can "
              + "be repeated.")
  List<Path> paths = List.of();

  @Option(
      names = "--port",
      paramLabel = "<port>",
      defaultValue = "${WEIR_PORT:-" + DEFAULT_PORT + "}",
      description =
          "HTTP port; Flight SQL listens on this port + 10, and the PostgreSQL protocol on"
              + " this port + 32 (default: ${DEFAULT-VALUE}).")
  String portText;

  @Option(
      names = "--detach",
      description =
          "Run in the background and return once Weir is ready. Stop it with ./weir down.")
  boolean detach;

  @Override
  public Integer call() throws Exception {
    long started = System.nanoTime();
    int port = parsePort(portText);
    paths.forEach(YamlFiles::under);
    ServerVariables.warnings(System.getenv().keySet())
        .forEach(warning -> System.err.println("Warning: " + warning));
    ServerVariables.findAotWarning(System.getenv())
        .ifPresent(warning -> System.err.println("Warning: " + warning));
    DataDirectory folder = target.folder();
    folder.prepare();
    try (DataDirectoryLock free = DataDirectoryLock.acquire(folder)) {
      LoopbackPorts.requireFree(port, "web, REST and Iceberg REST");
      LoopbackPorts.requireFree(port + FLIGHT_PORT_OFFSET, "Flight SQL");
    }
    String token = folder.ensureAdminToken();
    ServerProcess server = ServerProcess.start(folder, port, port + FLIGHT_PORT_OFFSET, paths);
    boolean allReady;
    try {
      server.awaitReady();
      allReady = applyAndWait(RestClient.forCommand(server.url(), token));
    } catch (WeirException | InterruptedException failure) {
      server.stop();
      throw failure;
    }
    System.out.printf(
        Locale.ROOT,
        "%nWeir is ready after %.1f s. Sign in:%n%n",
        (System.nanoTime() - started) / 1e9);
    System.out.printf("  %s/login#token=%s%n%n", server.url(), token);
    System.out.printf(
        "Flight SQL: %s   Iceberg REST: %s/iceberg%n",
        ProcessRecord.read(folder).map(ProcessRecord::describeFlight).orElse("stopped"),
        server.url());
    System.out.printf(
        "PostgreSQL: %s%n",
        ProcessRecord.read(folder).map(ProcessRecord::describePostgres).orElse("stopped"));
    print("Try:        ./weir sql \"SHOW TABLES\"");
    print(detach ? "Stop:       ./weir down" : "Stop:       Ctrl-C");
    server.trainInBackground();
    if (detach) {
      return allReady ? 0 : 1;
    }
    return server.awaitExit();
  }

  /** Parses the HTTP port, which must leave room for the Flight SQL port. */
  static int parsePort(String text) {
    int max = 65_535 - FLIGHT_PORT_OFFSET;
    int port = text.matches("\\+?0*\\d{1,5}") ? Integer.parseInt(text) : 0;
    if (port < 1 || port > max) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "--port or WEIR_PORT is \"%s\", but must be from 1 to %d.".formatted(text, max),
          "Specify a port such as " + DEFAULT_PORT + ".");
    }
    return port;
  }

  private void print(String suggestion) {
    System.out.println(CommandSuggestions.adapt(suggestion, spec.commandLine()));
  }

  /**
   * Applies the files and waits for reconciliation. A rejected file is reported but does not stop
   * the others, because it can be fixed while Weir runs.
   */
  private boolean applyAndWait(RestClient client) throws IOException, InterruptedException {
    boolean accepted = true;
    for (Path path : paths) {
      for (Path file : YamlFiles.under(path)) {
        try {
          ApplyCommand.sendAll(client, List.of(file), false);
        } catch (WeirException rejected) {
          Terminal.printFailure(rejected, spec.commandLine());
          accepted = false;
        }
      }
    }
    return ResourceWaiter.untilSettled(client, id -> true, Set.of()) && accepted;
  }
}
