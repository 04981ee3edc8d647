package dev.weir.bench.weir;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Set;

/**
 * A client of Weir's REST API for benchmark setup and other requests where client overhead does not
 * matter. Thread-safe.
 */
public final class RestClient implements AutoCloseable {
  public static final ObjectMapper JSON = new ObjectMapper();
  private static final Set<String> FINAL = Set.of("SUCCEEDED", "FAILED", "CANCELLED");

  private final HttpClient http = HttpClient.newHttpClient();
  private final String url;
  private final String token;

  public RestClient(String url, String token) {
    this.url = url;
    this.token = token;
  }

  public JsonNode get(String path) throws IOException {
    return send("GET", path, "application/json", BodyPublishers.noBody());
  }

  public JsonNode put(String path, String contentType, String body) throws IOException {
    return send("PUT", path, contentType, BodyPublishers.ofString(body));
  }

  public JsonNode post(String path, String body) throws IOException {
    return send("POST", path, "application/json", BodyPublishers.ofString(body));
  }

  public JsonNode delete(String path) throws IOException {
    return send("DELETE", path, "application/json", BodyPublishers.noBody());
  }

  /** Runs a statement to completion and returns its status. */
  public JsonNode run(String sql) throws IOException {
    return await(submit(sql));
  }

  /** Runs a query to completion and returns the first page of rows. */
  public JsonNode rows(String sql) throws IOException {
    String id = submit(sql);
    var unused = await(id);
    return get("/api/v1/queries/" + id + "/rows").path("rows");
  }

  private String submit(String sql) throws IOException {
    ObjectNode body = JSON.createObjectNode().put("sql", sql);
    return post("/api/v1/queries", body.toString()).path("id").asText();
  }

  /** Returns the value of a counter or gauge without labels, or 0 if the metric does not exist. */
  public long metric(String name) throws IOException {
    for (String line : text("GET", "/metrics", "text/plain", BodyPublishers.noBody()).split("\n")) {
      if (line.startsWith(name + " ")) {
        return (long) Double.parseDouble(line.substring(name.length() + 1));
      }
    }
    return 0;
  }

  /**
   * Uploads a file into a table and waits for the commit.
   *
   * @param options URL query parameters, such as {@code format=parquet}
   */
  public JsonNode upload(String table, Path file, String options) throws IOException {
    JsonNode query =
        send(
            "POST",
            "/api/v1/uploads/" + table + "?" + options,
            "application/octet-stream",
            BodyPublishers.ofFile(file));
    return await(query.path("id").asText());
  }

  @Override
  public void close() {
    http.close();
  }

  private JsonNode await(String id) throws IOException {
    JsonNode status;
    do {
      status = get("/api/v1/queries/" + id + "?wait=30");
    } while (!FINAL.contains(status.path("state").asText()));
    if (!status.path("state").asText().equals("SUCCEEDED")) {
      throw new IOException("query " + id + " failed: " + status.path("error"));
    }
    return status;
  }

  private JsonNode send(String method, String path, String contentType, BodyPublisher body)
      throws IOException {
    String response = text(method, path, contentType, body);
    return response.isEmpty() ? JSON.nullNode() : JSON.readTree(response);
  }

  private String text(String method, String path, String contentType, BodyPublisher body)
      throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + path))
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", contentType)
            .header("Accept", "application/json, text/plain")
            .method(method, body)
            .build();
    try {
      HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() >= 400) {
        throw new IOException(
            method
                + " "
                + path
                + " returned HTTP "
                + response.statusCode()
                + ": "
                + response.body());
      }
      return response.body();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", interrupted);
    }
  }
}
