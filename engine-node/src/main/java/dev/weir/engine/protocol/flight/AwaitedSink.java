package dev.weir.engine.protocol.flight;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.result.BatchSink;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The sink of a run that has begun before its client fetches the rows. The first of them wait for
 * the client, for a short time. One thread sends, another may say that the client is here.
 */
final class AwaitedSink implements BatchSink, AutoCloseable {
  /** A client fetches at once: this is some round trips of the slowest network. */
  private static final long AWAITED_MILLIS = 2_000;

  private final CompletableFuture<StreamSink> client = new CompletableFuture<>();

  /** Known before the client came. Guarded by this. */
  private @Nullable Schema schema;

  /**
   * @param forgotten is run when no client has come in time, on a thread that must not be kept
   */
  AwaitedSink(Runnable forgotten) {
    var unused =
        client
            .orTimeout(AWAITED_MILLIS, TimeUnit.MILLISECONDS)
            .whenComplete(
                (sink, end) -> {
                  if (end instanceof TimeoutException) {
                    forgotten.run();
                  }
                });
  }

  /** A client is here. Answers whether it gets the rows: the first one does that is in time. */
  synchronized boolean sendTo(StreamSink sink) {
    boolean first = client.complete(sink);
    if (first && schema != null) {
      sink.start(schema);
    }
    return first;
  }

  /** No client will come. */
  void abandon() {
    client.completeExceptionally(new IllegalStateException("there is no client"));
  }

  @Override
  public void start(Schema schema) {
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
  public void end() {
    await().end();
  }

  /** Tells the client what went wrong. Nobody is told when nobody comes. */
  void fail(Throwable failure) {
    StreamSink to;
    try {
      to = await();
    } catch (WeirException nobody) {
      return;
    }
    to.fail(failure);
  }

  /** Gives back the buffers. The client must have been told how it ended. */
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
        // It has been told the schema by now.
        return sink;
      }
    } catch (ExecutionException nobody) {
      throw new WeirException(
          ErrorCode.CANCELLED,
          "No client has fetched the result within " + AWAITED_MILLIS + " ms.",
          "Fetch the ticket again: the statement is then run anew.",
          nobody);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WeirException(
          ErrorCode.CANCELLED, "The query was interrupted.", "Run it again.", e);
    }
  }
}
