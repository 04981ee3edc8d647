package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.apply.status.StatusFailures;
import dev.weir.client.ApiErrors;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.LocalFiles;
import dev.weir.contracts.files.SkippedFiles;
import dev.weir.crds.table.LoadLocation;
import dev.weir.crds.table.TableLoad;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Loads data into a table and waits for the load to finish. A file is uploaded through the REST
 * API, as {@code ./weir load} does; an object in the warehouse's object store is loaded with COPY.
 * Thread-safe.
 */
final class TableUpload {
  private static final long POLL_MILLIS = 100;

  private final RestClient api;

  TableUpload(RestClient api) {
    this.api = api;
  }

  /**
   * Uploads and loads {@code file} atomically.
   *
   * @param table {@code namespace.table}
   * @param progress receives the query's status while it runs
   * @return the warnings of the load
   * @throws WeirException if the query fails
   */
  List<String> load(String table, TableLoad load, Path file, Consumer<JsonNode> progress) {
    return awaitCompletion(
        api.postFile("/api/v1/uploads/" + RestClient.encode(table) + "?" + query(load, file), file),
        load,
        progress);
  }

  /** Like {@link #load}, for the files that a local directory or glob selects. */
  List<String> loadAll(String table, TableLoad load, Path pattern, Consumer<JsonNode> progress) {
    SkippedFiles skipped = new SkippedFiles();
    List<Path> files = LocalFiles.expand(List.of(pattern.toString()), skipped);
    String path =
        "/api/v1/uploads/%s?%s&archive=tar%s"
            .formatted(
                RestClient.encode(table),
                query(load, pattern),
                load.sha256() == null ? "" : "&sha256=" + RestClient.encode(load.sha256()));
    List<String> warnings = new ArrayList<>(skipped.notes());
    warnings.addAll(awaitCompletion(api.postTar(path, files), load, progress));
    return warnings;
  }

  /** Like {@link #load}, for an object, a prefix or a glob in the warehouse's object store. */
  List<String> copy(
      String table, TableLoad load, LoadLocation.BucketObject object, Consumer<JsonNode> progress) {
    ObjectNode body = RestClient.object();
    body.put("sql", CopyStatementBuilder.sql(table, load, object)).put("cache", false);
    return awaitCompletion(api.post("/api/v1/queries", body), load, progress);
  }

  private List<String> awaitCompletion(
      JsonNode initialStatus, TableLoad load, Consumer<JsonNode> progress) {
    try {
      JsonNode status = initialStatus;
      String path = "/api/v1/queries/" + RestClient.encode(status.path("id").asText());
      while (!isFinal(status)) {
        progress.accept(status);
        Thread.sleep(POLL_MILLIS);
        status = api.get(path);
      }
      JsonNode error = status.path("error");
      if (error.isObject()) {
        throw StatusFailures.ofLoad(ApiErrors.toException(error), status);
      }
      return StatusFailures.warningsOf(status);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WeirException(
          ErrorCode.CANCELLED, "Loading " + load.source() + " was interrupted.");
    }
  }

  private static String query(TableLoad load, Path file) {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("format", load.format().name().toLowerCase(Locale.ROOT));
    options.put("name", file.getFileName().toString());
    if (load.rowNumberColumn() != null) {
      options.put("generateKey", load.rowNumberColumn());
    }
    if (!load.columns().isEmpty()) {
      options.put("columns", String.join(",", load.columns()));
    }
    // The load ID makes the upload idempotent, so it can be retried when the outcome is unknown.
    options.put("loadId", load.source());
    options.putAll(load.options());
    return options.entrySet().stream()
        .map(
            option ->
                RestClient.encode(option.getKey()) + "=" + RestClient.encode(option.getValue()))
        .collect(Collectors.joining("&"));
  }

  private static boolean isFinal(JsonNode status) {
    String state = status.path("state").asText();
    return state.equals("SUCCEEDED") || state.equals("FAILED") || state.equals("CANCELLED");
  }
}
