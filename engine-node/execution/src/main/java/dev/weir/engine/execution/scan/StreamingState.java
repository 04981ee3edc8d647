package dev.weir.engine.execution.scan;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.duckdb.DuckErrors;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The state that the streaming scans of one session share: the first failure, which ends all of
 * them, and the resources that DuckDB has not released yet. Thread-safe.
 */
public final class StreamingState {
  private static final Set<StreamingState> OPEN_STATES = ConcurrentHashMap.newKeySet();

  private final String queryId;
  private final Map<Object, Runnable> open = new HashMap<>();
  private final AtomicLong waitNanos = new AtomicLong();
  private volatile @Nullable WeirException failure;

  private StreamingState(String queryId) {
    this.queryId = queryId;
  }

  /** Creates the state of a session, which must close it. */
  static StreamingState open(String queryId) {
    StreamingState state = new StreamingState(queryId);
    OPEN_STATES.add(state);
    return state;
  }

  /**
   * Ends the streaming scans of a query, for a caller that has a JDBC statement but not its
   * session. Cancelling the statement alone does not end a wait for the object store.
   */
  public static void cancelQuery(String queryId) {
    OPEN_STATES.stream()
        .filter(state -> state.queryId.equals(queryId))
        .forEach(StreamingState::cancel);
  }

  /** Throws the failure, if there is one. */
  void check() {
    WeirException known = failure;
    if (known != null) {
      throw known;
    }
  }

  /** Returns the first failure. DuckDB passes on only its message. */
  @Nullable WeirException failure() {
    return failure;
  }

  /** Records a failure and returns the first one. */
  synchronized WeirException fail(Exception cause) {
    WeirException first = failure;
    if (first == null) {
      first =
          switch (cause) {
            case WeirException known -> known;
            case SQLException sql -> DuckErrors.plain(sql);
            case IOException io ->
                new WeirException(
                    ErrorCode.CORRUPT_DATA_FILE,
                    "cannot read a streamed data file: " + io.getMessage(),
                    "Run the statement again.",
                    io);
            default ->
                new WeirException(
                    ErrorCode.INTERNAL, "cannot stream a table: " + cause, null, cause);
          };
      failure = first;
    }
    return first;
  }

  /** Ends all scans, including those that wait for the object store. */
  void cancel() {
    var unused = fail(new WeirException(ErrorCode.CANCELLED, "the statement was cancelled"));
  }

  /** Registers a resource to release if DuckDB has not released it when the session closes. */
  synchronized void track(Object resource, Runnable release) {
    check();
    open.put(resource, release);
  }

  synchronized void untrack(Object resource) {
    open.remove(resource);
  }

  void countWait(long nanos) {
    waitNanos.addAndGet(nanos);
  }

  /** Returns the time that DuckDB's threads have waited for sections. */
  long waitNanos() {
    return waitNanos.get();
  }

  /** Ends all scans and releases their resources. */
  void close() {
    OPEN_STATES.remove(this);
    List<Runnable> left;
    synchronized (this) {
      cancel();
      left = List.copyOf(open.values());
    }
    left.forEach(Runnable::run);
  }
}
