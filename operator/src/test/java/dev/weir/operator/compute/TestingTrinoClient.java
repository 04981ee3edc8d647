package dev.weir.operator.compute;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.build.HostCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs statements on a coordinator with curl, which verifies its certificate as a gateway does. */
record TestingTrinoClient(String host, int port, Path ca) {
  private static final ObjectMapper JSON = new ObjectMapper();

  List<JsonNode> run(String sql) throws IOException {
    return submit(sql).finish();
  }

  /** Runs a statement and returns the name of its error, or an empty string if it succeeds. */
  String errorName(String sql) throws IOException {
    JsonNode page = submit(sql).page;
    while (page.has("nextUri")) {
      page = call(page.path("nextUri").asText());
    }
    return page.at("/error/errorName").asText();
  }

  Query submit(String sql) throws IOException {
    return new Query(
        this, call("https://" + host + ":" + port + "/v1/statement", "--data-binary", sql));
  }

  private JsonNode call(String url, String... options) throws IOException {
    return JSON.readTree(
        HostCommand.of(
                "curl",
                "-sSf",
                "--http1.1",
                "--noproxy",
                "*",
                "--cacert",
                ca.toString(),
                "-H",
                "X-Trino-User: test")
            .and("--resolve", host + ":" + port + ":127.0.0.1")
            .and(options)
            .and(url)
            .run("call Trino"));
  }

  /** A query that makes progress only while its rows are read. */
  static final class Query {
    private final TestingTrinoClient client;
    private final List<JsonNode> rows = new ArrayList<>();
    private JsonNode page;

    private Query(TestingTrinoClient client, JsonNode page) {
      this.client = client;
      this.page = page;
    }

    String id() {
      return page.path("id").asText();
    }

    boolean hasMore() {
      return page.has("nextUri");
    }

    /** Reads pages until there are more rows than before, or the query has finished. */
    void readMore() throws IOException {
      int before = rows.size();
      while (rows.size() == before && page.has("nextUri")) {
        page = client.call(page.path("nextUri").asText());
        assertThat(page.get("error")).isNull();
        page.path("data").forEach(row -> rows.add(row.get(0)));
      }
    }

    /** Returns the first column of all rows. */
    List<JsonNode> finish() throws IOException {
      while (page.has("nextUri")) {
        readMore();
      }
      return rows;
    }
  }
}
