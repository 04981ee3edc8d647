package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.ApiErrors;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.FileOption.Tool;
import dev.weir.contracts.query.Origin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code weir load}. */
@Command(
    name = "load",
    modelTransformer = FileFlags.class,
    description = {
      "Load files into a table atomically, in a single commit.",
      "",
      "The file format is detected automatically. Explicit options override detected settings."
    },
    footer = {
      "",
      "  ./weir load orders orders.parquet --primary-key id",
      "  ./weir load sales.orders 2026-*.csv.gz --on-error report",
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
      description = "CSV, JSON or Parquet files, optionally compressed (.gz, .zst).")
  List<Path> files;

  @Override
  public Integer call() throws Exception {
    for (Path file : files) {
      if (!Files.isReadable(file) || !Files.isRegularFile(file)) {
        throw new WeirException(
            ErrorCode.BAD_INPUT_FILE,
            "File " + file + " does not exist or is not readable.",
            "Check the input file's path and permissions. Nothing was loaded.");
      }
    }
    load(target.client());
    return 0;
  }

  private void load(RestClient client) {
    long started = System.nanoTime();
    long bytes = files.stream().mapToLong(file -> file.toFile().length()).sum();
    boolean single = files.size() == 1;
    String name = single ? files.getFirst().getFileName().toString() : files.size() + " files";
    Terminal.progress("  sending " + name + ", " + ProgressFormatter.bytes(bytes));
    JsonNode submitted =
        single
            ? client.postFile(path("name=" + RestClient.encode(name)), files.getFirst())
            : client.postTar(path("archive=tar"), files);
    JsonNode status = QueryWaiter.await(client, submitted.path("id").asText());
    JsonNode error = status.path("error");
    if (!error.isMissingNode() && !error.isNull()) {
      throw ApiErrors.toException(error);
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
    for (JsonNode warning : status.path("warnings")) {
      if (!notes.contains(warning.asText())) {
        System.out.println("  Warning: " + warning.asText());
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
