package dev.weir.engine.protocol.flight;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.result.BatchSink;
import dev.weir.types.ArrowTypeMapping;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The sink of a query that starts before its client fetches the result. The first batch waits
 * briefly for the client. One thread writes; another may attach the client.
 */
final class DeferredSink implements BatchSink, AutoCloseable {
  /**
   * How long a query waits for its client to fetch the result. Clients fetch immediately, so this
   * only needs to cover a few round trips on a slow network.
   */
  private static final long FETCH_TIMEOUT_MILLIS = 2_000;

  private final CompletableFuture<StreamSink> client = new CompletableFuture<>();

  /** The result's schema as soon as it is known; null if the query fails before that. */
  private final CompletableFuture<@Nullable Schema> known = new CompletableFuture<>();

  private final Runnable onTimeout;

  /** The schema, if it arrived before the client. Guarded by {@code this}. */
  private @Nullable Schema schema;

  /**
   * Creates the sink.
   *
   * @param onTimeout invoked if no client attaches in time; must not block
   */
  DeferredSink(Runnable onTimeout) {
    this.onTimeout = onTimeout;
  }

  /** Returns the result's schema, or null if the query fails or does not report it in time. */
  @Nullable Schema awaitSchema(long millis) {
    try {
      return known.get(millis, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException notKnown) {
      return null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
  }

  /** Starts the time within which a client must attach. */
  void expectClient() {
    var unused =
        client
            .orTimeout(FETCH_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
            .whenComplete(
                (sink, end) -> {
                  if (end instanceof TimeoutException) {
                    onTimeout.run();
                  }
                });
  }

  /**
   * Attaches a client's stream. Returns true if that client will receive the rows; false if another
   * client attached first or the wait has timed out.
   */
  synchronized boolean sendTo(StreamSink sink) {
    boolean first = client.complete(sink);
    if (first && schema != null) {
      sink.start(schema);
    }
    return first;
  }

  /** Stops waiting for a client. */
  void abandon() {
    client.completeExceptionally(
        new IllegalStateException("the result was abandoned before a client fetched it"));
  }

  @Override
  public void start(Schema schema) {
    known.complete(schema);
    List<String> losses = ArrowTypeMapping.warningsOf(ArrowTypeMapping.columnsOf(schema));
    if (!losses.isEmpty()) {
      // Flight SQL has no warnings.
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "Arrow cannot represent the result.",
          losses.getFirst());
    }
    synchronized (this) {
      if (!client.isDone()) {
        this.schema = schema;
        return;
      }
    }
    await().start(schema);
  }

  @Override
  public void batch(VectorSchemaRoot batch) {
    await().batch(batch);
  }

  @Override
  public int offer(VectorSchemaRoot batch, int from, long waitNanos) {
    return await().offer(batch, from, waitNanos);
  }

  @Override
  public void end() {
    await().end();
  }

  /** Reports the failure to the client. Does nothing if no client attaches in time. */
  void fail(Throwable failure) {
    known.complete(null);
    StreamSink to;
    try {
      to = await();
    } catch (WeirException noClient) {
      return;
    }
    to.fail(failure);
  }

  /** Releases the buffers. The client's stream must already be completed or failed. */
  @Override
  public void close() {
    if (client.isDone() && !client.isCompletedExceptionally()) {
      client.join().close();
    }
  }

  private StreamSink await() {
    try {
      StreamSink sink = client.get();
      synchronized (this) {
        // Taking the lock ensures that sendTo has finished sending the schema.
        return sink;
      }
    } catch (ExecutionException noClient) {
      throw new WeirException(
          ErrorCode.CANCELLED,
          "No client has fetched the result within " + FETCH_TIMEOUT_MILLIS + " ms.",
          "Fetch the ticket again to rerun the statement.",
          noClient);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WeirException(
          ErrorCode.CANCELLED, "The query was interrupted.", "Run the query again.", e);
    }
  }
}
