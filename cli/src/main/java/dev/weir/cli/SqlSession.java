package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.cli.output.Terminal;
import dev.weir.client.ApiErrors;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.script.SqlScript;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The session of one {@code weir sql} command: its settings, transaction and temporary tables.
 * Closing it, or stopping the process, rolls back an open transaction and drops the temporary
 * tables. Statements run on one thread.
 */
final class SqlSession implements AutoCloseable {
  private static final String QUERIES = "/api/v1/queries";
  private static final int CLEANUP_SECONDS_MAX = 10;

  private final RestClient client;
  private final ObjectNode settings;
  private final Thread onInterrupt = new Thread(this::release);

  // Guarded by this.
  private @Nullable String transaction;
  private boolean temporaryTables;
  private boolean preparedStatements;
  private boolean committing;
  private boolean released;

  /**
   * @param settings the fields to send with every statement
   */
  SqlSession(RestClient client, ObjectNode settings) {
    this.client = client;
    this.settings = settings.deepCopy();
    Runtime.getRuntime().addShutdownHook(onInterrupt);
  }

  synchronized boolean inTransaction() {
    return transaction != null;
  }

  /** Submits a statement as a background job and returns the job's ID. */
  String submitInBackground(String sql) {
    return client.post(QUERIES, request(sql).put("async", true)).path("id").asText();
  }

  /**
   * Runs a statement to completion and returns its status.
   *
   * @throws WeirException if the statement fails
   */
  JsonNode execute(String sql) {
    JsonNode status = QueryWaiter.await(client, submit(sql));
    String kind = status.path("statementKind").asText();
    finished(kind);
    requireSuccess(status);
    if (kind.equals(QueryStatus.USE_CLUSTER_KIND)) {
      settings.put("cluster", firstValue(status));
    } else if (kind.equals(QueryStatus.USE_NAMESPACE_KIND)) {
      settings.put("namespace", firstValue(status));
    } else if (kind.equals(QueryStatus.BEGIN_KIND)) {
      began(firstValue(status));
    }
    return status;
  }

  private synchronized String submit(String sql) {
    if (released) {
      throw new WeirException(ErrorCode.CANCELLED, "The command was interrupted.");
    }
    // The session ID is sent only once it is needed.
    if (SqlScript.needsSession(sql) && !settings.has("session")) {
      settings.put("session", UUID.randomUUID().toString());
    }
    temporaryTables |= SqlScript.createsTemporaryTable(sql);
    preparedStatements |= SqlScript.usesPreparedStatement(sql);
    committing = SqlScript.commits(sql);
    return client.post(QUERIES, request(sql)).path("id").asText();
  }

  private synchronized void began(String id) {
    transaction = id;
  }

  private synchronized void finished(String kind) {
    committing = false;
    if (kind.equals(QueryStatus.COMMIT_KIND) || kind.equals(QueryStatus.ROLLBACK_KIND)) {
      transaction = null;
    }
  }

  private synchronized ObjectNode request(String sql) {
    ObjectNode body = settings.deepCopy().put("sql", sql);
    return transaction == null ? body : body.put("transaction", transaction);
  }

  private String firstValue(JsonNode status) {
    return client
        .get(QUERIES + "/" + status.path("id").asText() + "/rows")
        .at("/rows/0/0")
        .asText();
  }

  private static void requireSuccess(JsonNode status) {
    if (status.path("error").isObject()) {
      throw ApiErrors.toException(status.path("error"));
    }
  }

  @Override
  public void close() {
    release();
    QueryWaiter.removeShutdownHook(onInterrupt);
  }

  private synchronized void release() {
    if (released) {
      return;
    }
    released = true;
    if (transaction != null) {
      Terminal.endProgress();
      boolean rolledBack = cleanUp("ROLLBACK");
      transaction = null;
      System.err.println(
          committing
              ? "The result of COMMIT is unknown. Check the tables before you repeat the transaction."
              : rolledBack
                  ? "The open transaction was rolled back."
                  : "The open transaction was not committed. The server discards it after its idle timeout.");
    }
    if (preparedStatements) {
      // After a failure, they expire.
      boolean unused = cleanUp("DEALLOCATE ALL");
    }
    if (temporaryTables && !cleanUp("DISCARD TEMP")) {
      System.err.println("The server drops the temporary tables after the session's idle timeout.");
    }
  }

  /** Runs a statement without a shutdown hook, and returns whether it succeeded. */
  private boolean cleanUp(String sql) {
    try {
      String id = client.post(QUERIES, request(sql)).path("id").asText();
      JsonNode status = client.get(QUERIES + "/" + id + "?wait=" + CLEANUP_SECONDS_MAX);
      requireSuccess(status);
      return status.path("state").asText().equals("SUCCEEDED");
    } catch (WeirException failure) {
      return false;
    }
  }
}
