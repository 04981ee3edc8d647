package dev.weir.bench.weir;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.RestClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;

/** A constant number of one user's REST queries: each is replaced as soon as it has finished. */
public final class QueryLoad implements AutoCloseable {
  private static final String QUERIES = "/api/v1/queries";

  /** Unique across loads, so that no query finds a cached result. */
  private static final AtomicLong SERIAL = new AtomicLong();

  private final RestClient client;
  private final LongFunction<String> statement;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<?>> clients = new ArrayList<>();
  private volatile boolean stopped;

  private QueryLoad(RestClient client, LongFunction<String> statement) {
    this.client = client;
    this.statement = statement;
  }

  /**
   * Starts the load, and returns when all of its first queries are submitted.
   *
   * @param statement creates a query from a unique number
   */
  public static QueryLoad start(BenchApi user, int queries, LongFunction<String> statement) {
    QueryLoad load = new QueryLoad(user.client(), statement);
    for (int i = 0; i < queries; i++) {
      String first = load.submit();
      load.clients.add(load.threads.submit(() -> load.repeat(first)));
    }
    return load;
  }

  private String submit() {
    String sql = statement.apply(SERIAL.incrementAndGet());
    return QUERIES
        + "/"
        + client.post(QUERIES, RestClient.object().put("sql", sql)).path("id").asText();
  }

  private void repeat(String first) {
    String query = first;
    while (!stopped) {
      JsonNode status = client.get(query + "?wait=1");
      if (status.hasNonNull("error")) {
        throw new IllegalStateException(status.path("error").toString());
      }
      if (status.path("state").asText().equals("SUCCEEDED")) {
        query = submit();
      }
    }
    client.delete(query);
    client.get(query + "?wait=30");
  }

  /**
   * Cancels the queries and waits for their end.
   *
   * @throws IOException if a query has failed
   */
  @Override
  public void close() throws IOException {
    stopped = true;
    threads.close();
    for (Future<?> each : clients) {
      if (each.state() == Future.State.FAILED) {
        throw new IOException(
            "a query of the load failed: " + each.exceptionNow(), each.exceptionNow());
      }
    }
  }
}
