package dev.weir.bench.weir;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.RestClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Set;

/** REST calls for benchmark setup, where client overhead does not matter. Thread-safe. */
public final class BenchApi implements AutoCloseable {
  private static final Set<String> FINAL = Set.of("SUCCEEDED", "FAILED", "CANCELLED");

  private final RestClient client;

  public BenchApi(String url, String token) {
    this.client = RestClient.forCommand(url, token, "Check the log of the benchmarked server.");
  }

  public RestClient client() {
    return client;
  }

  /** Runs a statement to completion and returns its status. */
  public JsonNode run(String sql) throws IOException {
    return await(client.post("/api/v1/queries", RestClient.object().put("sql", sql)));
  }

  /** Runs a query to completion and returns the first page of rows. */
  public JsonNode rows(String sql) throws IOException {
    return client.get("/api/v1/queries/" + run(sql).path("id").asText() + "/rows").path("rows");
  }

  /** Returns the value of a counter or gauge without labels, or 0 if the metric does not exist. */
  public long metric(String name) throws IOException {
    try (InputStream metrics = client.stream("/metrics")) {
      return new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith(name + " "))
          .mapToLong(line -> (long) Double.parseDouble(line.substring(name.length() + 1)))
          .findFirst()
          .orElse(0);
    }
  }

  /**
   * Uploads a file into a table and waits for the commit.
   *
   * @param options URL query parameters, such as {@code format=parquet}
   */
  public JsonNode upload(String table, Path file, String options) throws IOException {
    return await(client.postFile("/api/v1/uploads/" + table + "?" + options, file));
  }

  private JsonNode await(JsonNode submitted) throws IOException {
    String id = submitted.path("id").asText();
    JsonNode status;
    do {
      status = client.get("/api/v1/queries/" + id + "?wait=30");
    } while (!FINAL.contains(status.path("state").asText()));
    if (!status.path("state").asText().equals("SUCCEEDED")) {
      throw new IOException("query " + id + " failed: " + status.path("error"));
    }
    return status;
  }

  @Override
  public void close() {
    client.close();
  }
}
