package dev.weir.engine.protocol.flight;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.engine.task.SharedLimit;
import io.grpc.Context;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the statements whose results are being streamed, or computed for a client that is about to
 * fetch them, by ticket ID. Bounded. Thread-safe.
 */
final class RunningStatements {
  /**
   * How long GetFlightInfo waits for a started query to report its schema. A query that takes
   * longer is described separately, so that the client receives the ticket with which it can
   * cancel.
   */
  private static final long SCHEMA_WAIT_MILLIS = 250;

  private final int max;
  private final Set<Run> runs = ConcurrentHashMap.newKeySet();
  private final NonFetchingClients nonFetching = new NonFetchingClients();

  RunningStatements(int max) {
    this.max = max;
  }

  /**
   * Registers an execution of the ticket's statement.
   *
   * @throws WeirException QUEUE_FULL if the stream limit is reached
   */
  Run begin(StatementTicket ticket, Caller caller) {
    long own = runs.stream().filter(run -> run.belongsTo(caller)).count();
    if (!SharedLimit.admits(max, runs.size(), own)) {
      throw new WeirException(
          ErrorCode.QUEUE_FULL,
          max + " results are being streamed, which is the limit.",
          "Close result sets that you do not read to the end, or try again later.");
    }
    return add(ticket, caller);
  }

  /**
   * Registers an execution that starts before its client fetches the result. Returns null if the
   * caller recently left a result unfetched. Also returns null if half of the stream limit is in
   * use, because the other half is reserved for clients that are already fetching.
   */
  @Nullable Run beginEager(StatementTicket ticket, Caller caller) {
    return runs.size() >= max / 2 || nonFetching.contains(caller) ? null : add(ticket, caller);
  }

  private Run add(StatementTicket ticket, Caller caller) {
    Run run = new Run(ticket, caller);
    runs.add(run);
    return run;
  }

  /**
   * Attaches a sink to the execution that the caller has already started with an identical ticket.
   * Returns whether such an execution accepted the sink.
   */
  boolean attach(StatementTicket ticket, Caller caller, Function<Run, StreamSink> sink) {
    return runs.stream()
        .filter(run -> run.ticket.isSame(ticket) && run.belongsTo(caller))
        .anyMatch(run -> run.sink.sendTo(sink.apply(run)));
  }

  /**
   * Cancels the executions of a ticket, skipping those that the caller is not allowed to cancel.
   * Returns whether any were cancelled.
   */
  boolean cancel(String id, Caller caller) {
    List<Run> found =
        runs.stream()
            .filter(run -> run.ticket.id().equals(id) && run.isCancellableBy(caller))
            .toList();
    found.forEach(Run::cancel);
    return !found.isEmpty();
  }

  /** One execution of a statement for a client. Closing it unregisters it. */
  final class Run implements AutoCloseable {
    private final StatementTicket ticket;
    private final Caller caller;
    private final DeferredSink sink = new DeferredSink(this::onFetchTimeout);
    // Guarded by this.
    private @Nullable QueryHandle query;
    private boolean cancelled;

    private Run(StatementTicket ticket, Caller caller) {
      this.ticket = ticket;
      this.caller = caller;
    }

    StatementTicket ticket() {
      return ticket;
    }

    Caller caller() {
      return caller;
    }

    /** Returns the sink that receives the rows. */
    DeferredSink sink() {
      return sink;
    }

    /**
     * Records the handle of the started query. Cancels the query immediately if a cancellation
     * arrived before it started.
     */
    synchronized void started(QueryHandle handle) {
      query = handle;
      if (cancelled) {
        handle.cancel();
      }
    }

    synchronized void cancel() {
      cancelled = true;
      if (query != null) {
        query.cancel();
      }
    }

    private boolean belongsTo(Caller other) {
      return caller.tenant().equals(other.tenant()) && caller.id().equals(other.id());
    }

    private boolean isCancellableBy(Caller other) {
      return belongsTo(other) || (other.admin() && caller.tenant().equals(other.tenant()));
    }

    /**
     * Returns the result's schema for the current GetFlightInfo call, and then waits for the client
     * to fetch the result. Cancels this execution if the call fails or was cancelled.
     *
     * @param described describes the statement if the query is slow or has failed; only its errors
     *     fail the call, and those of the query are reported by DoGet
     */
    Schema awaitSchema(Supplier<Schema> described) {
      boolean fetchable = false;
      try {
        Schema reported = sink.awaitSchema(SCHEMA_WAIT_MILLIS);
        Schema schema = reported == null ? described.get() : reported;
        fetchable = !Context.current().isCancelled();
        return schema;
      } finally {
        if (fetchable) {
          sink.expectClient();
        } else {
          sink.abandon();
          cancel();
        }
      }
    }

    private void onFetchTimeout() {
      nonFetching.add(caller);
      cancel();
    }

    synchronized boolean isCancelled() {
      return cancelled;
    }

    @Override
    public void close() {
      sink.close();
      runs.remove(this);
    }
  }
}
