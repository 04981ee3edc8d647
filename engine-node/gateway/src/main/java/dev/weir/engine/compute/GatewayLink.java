package dev.weir.engine.compute;

import dev.weir.contracts.engine.v1.CommitTable;
import dev.weir.contracts.engine.v1.GatewayRequest;
import dev.weir.contracts.engine.v1.GatewayResponse;
import dev.weir.contracts.engine.v1.WriteEvent;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.task.wire.WriteMessages;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.jspecify.annotations.Nullable;

/**
 * A compute node's connection to the gateway for one write. It sends one request at a time and
 * waits for the response. Thread-safe.
 */
final class GatewayLink {
  /**
   * The link of the write that the current thread executes. The node has one executor for all
   * writes, so that writers of a table can coordinate; this value selects the gateway to call.
   */
  static final ScopedValue<GatewayLink> CURRENT = ScopedValue.newInstance();

  private final EventStream<WriteEvent> events;
  private final Object requesting = new Object();
  private @Nullable CompletableFuture<GatewayResponse> pending;
  private boolean closed;

  GatewayLink(EventStream<WriteEvent> events) {
    this.events = events;
  }

  /**
   * Sends a request and returns its response.
   *
   * @throws WeirException CANCELLED if the call has ended or the thread is interrupted
   * @throws RuntimeException the failure of the request in the gateway
   */
  GatewayResponse call(GatewayRequest.Builder request) {
    synchronized (requesting) {
      try {
        return checked(send(request).get());
      } catch (InterruptedException stopped) {
        // The response may still arrive, and must not be taken for that of a later request.
        close();
        Thread.currentThread().interrupt();
        throw ended();
      } catch (ExecutionException disconnected) {
        throw ended();
      }
    }
  }

  /**
   * Sends a commit. The wait ignores interrupts, because the outcome decides whether the write's
   * files may be deleted.
   *
   * @throws CommitStateUnknownException if the call ended before the response arrived
   * @throws RuntimeException as for {@link #call}; nothing was committed
   */
  void commit(CommitTable.Builder commit) {
    synchronized (requesting) {
      try {
        var unused = checked(send(GatewayRequest.newBuilder().setCommitTable(commit)).join());
      } catch (CompletionException disconnected) {
        throw new CommitStateUnknownException(disconnected.getCause());
      }
    }
  }

  private CompletableFuture<GatewayResponse> send(GatewayRequest.Builder request) {
    CompletableFuture<GatewayResponse> response = new CompletableFuture<>();
    synchronized (this) {
      if (closed) {
        throw ended();
      }
      pending = response;
    }
    events.post(WriteEvent.newBuilder().setRequest(request).build());
    return response;
  }

  private static GatewayResponse checked(GatewayResponse response) {
    if (response.hasFailure()) {
      throw WriteMessages.failure(response.getFailure());
    }
    return response;
  }

  /** Delivers the response to the outstanding request. */
  synchronized void receive(GatewayResponse response) {
    if (pending != null) {
      pending.complete(response);
    }
  }

  /** Fails the outstanding request and all later ones. */
  synchronized void close() {
    closed = true;
    if (pending != null) {
      pending.completeExceptionally(ended());
    }
  }

  private static WeirException ended() {
    return new WeirException(
        ErrorCode.CANCELLED, "the gateway cancelled the write or disconnected");
  }
}
