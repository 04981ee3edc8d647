package dev.weir.bench.peer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.trino.TrinoProperties;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** Queries a Trino coordinator directly, through its client protocol. Not thread-safe. */
public final class TrinoPeer implements AutoCloseable {
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String url;

  public TrinoPeer(String url) {
    this.url = url;
  }

  /** Executes a query in the namespace {@code default} of Weir's catalog, and returns its rows. */
  public JsonNode query(String statement) throws IOException, InterruptedException {
    ArrayNode rows = JsonMappers.STRICT.createArrayNode();
    JsonNode page =
        send(request(url + "/v1/statement").POST(HttpRequest.BodyPublishers.ofString(statement)));
    while (page.has("nextUri")) {
      page = send(request(page.get("nextUri").asText()));
      page.path("data").forEach(rows::add);
    }
    if (page.has("error")) {
      throw new IOException("Trino failed: " + page.at("/error/message").asText());
    }
    return rows;
  }

  private static HttpRequest.Builder request(String uri) {
    return HttpRequest.newBuilder(URI.create(uri))
        .header("X-Trino-User", "bench")
        .header("X-Trino-Catalog", TrinoProperties.CATALOG_NAME)
        .header("X-Trino-Schema", "default");
  }

  private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException("Trino returned " + response.statusCode() + ": " + response.body());
    }
    return JsonMappers.STRICT.readTree(response.body());
  }

  @Override
  public void close() {
    http.close();
  }
}
