package dev.weir.contracts.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * A submitted query and its result. The result is retained until it expires, in memory if it is
 * small and on disk otherwise. Thread-safe.
 */
public interface QueryHandle {

  String id();

  /** Returns the current status. */
  QueryStatus status();

  /**
   * Waits until the query reaches a final state.
   *
   * @return the final status, whose state may be FAILED or CANCELLED
   * @throws InterruptedException if the waiting thread is interrupted; the query keeps running
   */
  QueryStatus await() throws InterruptedException;

  /**
   * Waits at most {@code max} for the query to reach a final state.
   *
   * @return the status when the wait ends
   * @throws InterruptedException if the waiting thread is interrupted; the query keeps running
   */
  default QueryStatus await(Duration max) throws InterruptedException {
    CompletableFuture<QueryStatus> last = new CompletableFuture<>();
    try (Subscription following =
        follow(
            status -> {
              if (status.state().isFinal()) {
                last.complete(status);
              }
            })) {
      return last.get(max.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      return status();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Calls {@code listener} with the current status, on every state change, at most every 100 ms
   * while the query runs, and finally with the final status. The listener must not block.
   *
   * @return a subscription; closing it stops the notifications but not the query
   */
  Subscription follow(Consumer<QueryStatus> listener);

  /** Requests cancellation and returns immediately. The final state may still be SUCCEEDED. */
  void cancel();

  /**
   * Writes result rows of a successful query as a JSON array of arrays in column order.
   *
   * <p>All decimals are written as strings. Integers are written as strings only if their magnitude
   * exceeds 2^53. Dates and timestamps use ISO 8601. NaN and infinities are the strings {@code
   * "NaN"}, {@code "Infinity"} and {@code "-Infinity"}. Binary values use base64. Lists, structs
   * and maps are nested JSON.
   *
   * @param offset 0-based index of the first row
   * @param rowsMax maximum number of rows to write
   * @throws WeirException the query's own failure; QUERY_NOT_FOUND if the result has expired;
   *     RESULT_TOO_LARGE, before any output, if one of the rows is too large
   */
  void writeJsonRows(long offset, int rowsMax, OutputStream out) throws IOException;

  /**
   * Returns the first rows of {@link #writeJsonRows} as a tree.
   *
   * @throws WeirException RESULT_TOO_LARGE if the tree would take too much of the heap
   */
  default JsonNode readJsonRows(ObjectMapper mapper, int rowsMax) {
    JsonRowsBuffer json = new JsonRowsBuffer(Runtime.getRuntime().maxMemory());
    try {
      writeJsonRows(0, rowsMax, json);
      return json.parse(mapper);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes the whole result as an Arrow IPC stream. Fails like {@link #writeJsonRows}. */
  void writeArrow(OutputStream out) throws IOException;

  /** A listener registration from {@link #follow}. Closing it stops the notifications. */
  interface Subscription extends AutoCloseable {
    @Override
    void close();
  }
}
