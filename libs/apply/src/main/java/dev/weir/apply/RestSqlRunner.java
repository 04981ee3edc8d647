package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.apply.status.StatusFailures;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.util.List;

/** Runs DDL statements through {@code /api/v1/queries}. Thread-safe. */
final class RestSqlRunner {
  private static final long FIRST_PAUSE_MILLIS = 5;
  private static final long LAST_PAUSE_MILLIS = 500;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private RestSqlRunner() {}

  /**
   * Runs {@code sql} to completion.
   *
   * @throws WeirException the statement's failure, or DEADLINE_EXCEEDED if it times out
   */
  static void run(RestClient api, String sql) {
    run(api, sql, TIMEOUT);
  }

  /** Like {@link #run(RestClient, String)}, for a statement that may take longer. */
  static void run(RestClient api, String sql, Duration timeout) {
    String unused = submitAndWait(api, sql, timeout);
  }

  /** Runs {@code sql} and returns its warnings. Fails like {@link #run}. */
  static List<String> runForWarnings(RestClient api, String sql) {
    JsonNode status =
        api.get("/api/v1/queries/" + RestClient.encode(submitAndWait(api, sql, TIMEOUT)));
    return status.path("warnings").valueStream().map(JsonNode::asText).toList();
  }

  /** Runs {@code sql} and returns the first row of its result. Fails like {@link #run}. */
  static JsonNode queryFirstRow(RestClient api, String sql) {
    return api.get(
            "/api/v1/queries/"
                + RestClient.encode(submitAndWait(api, sql, TIMEOUT))
                + "/rows?limit=1")
        .path("rows")
        .path(0);
  }

  /** Submits the statement, polls until it has succeeded, and returns its query ID. */
  private static String submitAndWait(RestClient api, String sql, Duration timeout) {
    ObjectNode body = RestClient.object();
    body.put("sql", sql).put("cache", false).put("timeoutMillis", timeout.toMillis());
    JsonNode status = api.post("/api/v1/queries", body);
    long deadline = System.nanoTime() + timeout.toNanos();
    long pause = FIRST_PAUSE_MILLIS;
    while (!isFinal(status)) {
      if (System.nanoTime() > deadline) {
        throw new WeirException(
            ErrorCode.DEADLINE_EXCEEDED,
            "the statement did not finish within " + timeout + ": " + sql,
            null);
      }
      sleep(pause);
      pause = Math.min(LAST_PAUSE_MILLIS, pause * 2);
      status = api.get("/api/v1/queries/" + RestClient.encode(status.path("id").asText()));
    }
    if (!status.path("state").asText().equals("SUCCEEDED")) {
      throw StatusFailures.ofStatement(failure(status, sql), sql, status);
    }
    return status.path("id").asText();
  }

  private static boolean isFinal(JsonNode status) {
    return switch (status.path("state").asText()) {
      case "SUCCEEDED", "FAILED", "CANCELLED" -> true;
      default -> false;
    };
  }

  private static WeirException failure(JsonNode status, String sql) {
    JsonNode error = status.path("error");
    ErrorCode code = ErrorCode.INTERNAL;
    for (ErrorCode known : ErrorCode.values()) {
      code = known.name().equals(error.path("code").asText()) ? known : code;
    }
    String hint = error.path("hint").isTextual() ? error.path("hint").textValue() : null;
    return new WeirException(code, error.path("message").asText("failed: " + sql), hint);
  }

  private static void sleep(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      throw WeirException.interrupted("interrupted", e);
    }
  }
}
