package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.cli.option.ServerOptions;
import dev.weir.cli.output.ProgressFormatter;
import dev.weir.cli.output.Terminal;
import dev.weir.client.ApiErrors;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.LocalFiles;
import dev.weir.contracts.files.SkippedFiles;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.upload.FileOption.Tool;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code weir load}. */
@Command(
    name = "load",
    modelTransformer = FileFlags.class,
    description = {
      "Load files into a table atomically, in a single commit.",
      "",
      "A directory is loaded with its subdirectories, without hidden and marker files. Directory"
          + " names such as year=2024 supply column values.",
      "",
      "The file format is detected automatically. Explicit options override detected settings."
    },
    footer = {
      "",
      "  ./weir load orders orders.parquet --primary-key id",
      "  ./weir load sales.orders 2026-*.csv.gz --on-error report",
      "  ./weir load events exports/events/",
      "  ./weir load events 'exports/**/*.parquet'",
      "  ./weir load prices prices.csv --decimal comma --date-format dmy"
    })
final class LoadCommand implements Callable<Integer> {
  @Mixin ServerOptions target;
  @Spec CommandSpec command;

  @Parameters(
      index = "0",
      paramLabel = "TABLE",
      description = "Target table, as table or namespace.table.")
  String table;

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "FILE",
      description =
          "CSV, JSON, Parquet or Excel files, optionally compressed (.gz, .zst), directories, or quoted globs.")
  List<String> sources;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "The ComputeCluster that runs the load (default: the Warehouse's default).")
  @Nullable String cluster;

  @Override
  public Integer call() throws Exception {
    SkippedFiles skipped = new SkippedFiles();
    List<Path> files = LocalFiles.expand(sources, skipped);
    load(target.client(), files);
    skipped.notes().forEach(note -> System.out.println("  Warning: " + note));
    return 0;
  }

  private void load(RestClient client, List<Path> files) {
    long started = System.nanoTime();
    long bytes = files.stream().mapToLong(file -> file.toFile().length()).sum();
    boolean single = files.size() == 1;
    String name = single ? nameOf(files.getFirst()) : files.size() + " files";
    Terminal.progress("  sending " + name + ", " + ProgressFormatter.bytes(bytes));
    JsonNode submitted =
        single
            ? client.postFile(path("name=" + RestClient.encode(name)), files.getFirst())
            : client.postTar(path("archive=tar"), files);
    JsonNode status = QueryWaiter.await(client, submitted.path("id").asText());
    JsonNode error = status.path("error");
    if (!error.isMissingNode() && !error.isNull()) {
      WeirException failure = ApiErrors.toException(error);
      // The server names the file only if it received several.
      throw single && !isListed(files.getFirst())
          ? new WeirException(
              failure.code(), name + ": " + failure.getMessage(), failure.hint(), failure)
          : failure;
    }
    JsonNode row =
        client
            .get("/api/v1/queries/" + status.path("id").asText() + "/rows?offset=0&limit=1")
            .path("rows")
            .path(0);
    double seconds = (System.nanoTime() - started) / 1e9;
    System.out.printf(
        Locale.ROOT,
        "%s: %s, %s in %.1f s%n",
        name,
        ProgressFormatter.rows(row.path(0).asLong()),
        ProgressFormatter.bytes(bytes),
        seconds);
    printWarnings(row.path(1).asLong(), row.path(2).asText(), row.path(3).asText(), status);
  }

  /**
   * Returns the name under which a single file is sent, with its directories if a pattern selected
   * it.
   */
  private String nameOf(Path file) {
    return isListed(file) ? file.getFileName().toString() : file.toString();
  }

  private boolean isListed(Path file) {
    return sources.stream().map(Path::of).anyMatch(file::equals);
  }

  /** Prints the rejected row count and the server's warnings, if there are any. */
  private static void printWarnings(long rejected, String report, String notes, JsonNode status) {
    if (rejected > 0) {
      System.out.printf(
          Locale.ROOT,
          "  %,d %s rejected. See the rejected rows report %s in the warehouse's object store.%n",
          rejected,
          rejected == 1 ? "row was" : "rows were",
          report);
    }
    notes.lines().forEach(note -> System.out.println("  Warning: " + note));
    JsonNode warnings = status.path("warnings");
    for (int i = 0; i < warnings.size(); i++) {
      // The warnings about the input files repeat the notes, but only up to their limit.
      if (!status.path("warningCodes").path(i).asText().equals(WarningCode.INPUT_FILE.name())) {
        System.out.println("  Warning: " + warnings.get(i).asText());
      }
    }
  }

  private String path(String content) {
    StringBuilder path =
        new StringBuilder("/api/v1/uploads/")
            .append(RestClient.encode(table.contains(".") ? table : "default." + table))
            .append("?origin=")
            .append(Origin.Kind.CLI)
            .append('&')
            .append(content);
    if (cluster != null) {
      path.append("&cluster=").append(RestClient.encode(cluster));
    }
    FileFlags.of(command.commandLine().getParseResult())
        .forEach(
            (option, value) ->
                path.append('&')
                    .append(option.name(Tool.REST))
                    .append('=')
                    .append(RestClient.encode(value)));
    return path.toString();
  }
}
