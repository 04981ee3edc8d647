package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.cli.output.ProgressFormatter;
import dev.weir.cli.output.Terminal;
import dev.weir.client.ApiErrors;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.job.ExportFormat;
import dev.weir.contracts.json.JsonMappers;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Submits an export job for a query and downloads the resulting file. */
final class ResultExport {
  private static final long POLL_MILLIS = 200;

  private final RestClient client;
  private final Path file;

  ResultExport(RestClient client, Path file) {
    this.client = client;
    this.file = file;
  }

  void run(String sql, @Nullable String namespace, @Nullable String cluster)
      throws IOException, InterruptedException {
    String name = String.valueOf(file.getFileName());
    ExportFormat format = format(name);
    ObjectNode body = JsonMappers.EXACT_DECIMALS.createObjectNode();
    body.put("sql", sql);
    body.put("format", format.name());
    body.put("name", name.substring(0, name.length() - format.extension().length() - 1));
    body.put("namespace", namespace);
    body.put("cluster", cluster);
    JsonNode job = await(client.post("/api/v1/exports", body));
    if (!job.path("state").asText().equals("SUCCEEDED")) {
      throw job.path("error").isObject()
          ? ApiErrors.toException(job.path("error"))
          : new WeirException(ErrorCode.CANCELLED, "The export was cancelled.");
    }
    try (OutputStream out = Files.newOutputStream(file)) {
      client.copy("/api/v1/exports/" + job.path("id").asText() + "/file", "*/*", out);
    }
    Terminal.printWarnings(job.path("file"));
    System.err.printf(
        "%s: %s, %s%n",
        file,
        ProgressFormatter.rows(job.at("/file/rows").asLong()),
        ProgressFormatter.bytes(job.at("/file/bytes").asLong()));
  }

  private static ExportFormat format(String name) {
    return Arrays.stream(ExportFormat.values())
        .filter(each -> name.toLowerCase(Locale.ROOT).endsWith("." + each.extension()))
        .findFirst()
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.BAD_REQUEST,
                    "Cannot determine the export format from the file name " + name + ".",
                    "Give the export file the extension .csv, .xlsx or .parquet."));
  }

  /** Waits for the job to finish and returns it. Cancels the job if the command is interrupted. */
  private JsonNode await(JsonNode submitted) throws InterruptedException {
    String path = "/api/v1/jobs/" + submitted.path("id").asText();
    Thread canceller = new Thread(() -> client.delete(path));
    Runtime.getRuntime().addShutdownHook(canceller);
    JsonNode job = submitted;
    while (job.path("state").asText().matches("QUEUED|RUNNING")) {
      Terminal.progress(
          JobFormatter.state(job) + " · " + JobFormatter.message(job) + " · Ctrl-C cancels");
      Thread.sleep(POLL_MILLIS);
      job = client.get(path);
    }
    Terminal.endProgress();
    Runtime.getRuntime().removeShutdownHook(canceller);
    return job;
  }
}
