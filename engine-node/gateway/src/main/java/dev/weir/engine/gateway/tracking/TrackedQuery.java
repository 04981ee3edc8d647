package dev.weir.engine.gateway.tracking;

import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Hints;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.lineage.StatementUsage;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.result.StoredResult;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.QueueWait;
import dev.weir.engine.task.AdmissionController;
import dev.weir.engine.task.ClusterLimits;
import dev.weir.engine.task.QueryCanceller;
import dev.weir.types.ArrowTypeMapping;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The state of a query from submission until its result expires. Thread-safe. */
public final class TrackedQuery implements QueryHandle {
  /** Subscribers get an update at least this often, because proxies close idle connections. */
  private static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Maximum length of the statement text in a status. */
  private static final int SQL_CHARS_MAX = 10_000;

  /** Warnings beyond this number are replaced by a single notice. */
  private static final int WARNINGS_MAX = 100;

  private final QueryContext submitted;
  private final ClusterLimits limits;
  private final String shownSql;
  private final QueryMeter meter = new QueryMeter();
  private final StatementUsage use;
  private final CountDownLatch end = new CountDownLatch(1);
  private final List<Consumer<QueryStatus>> listeners = new CopyOnWriteArrayList<>();
  private final CopyOnWriteArrayList<Warning> warnings = new CopyOnWriteArrayList<>();
  private volatile List<FilterFinding> filterFindings = List.of();
  private final QueryCanceller canceller;
  private final Consumer<QueryStatus> onFinished;

  private volatile QueryContext context;
  private volatile QueryState state = QueryState.QUEUED;
  private volatile OutputAccess access;
  private volatile boolean rowCountsHidden;
  private volatile boolean singleRead;
  private volatile boolean read;
  private volatile boolean declined;
  private volatile @Nullable String kind;
  private volatile Descriptor.History history = Descriptor.History.FULL;
  private volatile List<ResultColumn> columns = List.of();
  private volatile @Nullable WeirException failure;
  private volatile @Nullable StoredResult result;
  private volatile @Nullable Supplier<QueueWait> waitReason;
  private volatile AdmissionController.@Nullable Permit slot;

  /** The progress last published, and when. Accessed only by the thread that publishes progress. */
  private @Nullable Progress published;

  private @Nullable QueueWait publishedWait;
  private long publishedNanos = System.nanoTime();

  /**
   * The progress values whose change triggers a status update to subscribers. Elapsed time is
   * excluded because clients compute it themselves.
   */
  private record Progress(double percent, long rowsRead, long rowsReturned, long bytesReturned) {
    static Progress of(QueryStats stats) {
      return new Progress(
          stats.percent(), stats.rowsRead(), stats.rowsReturned(), stats.bytesReturned());
    }
  }

  /**
   * Creates a query in the QUEUED state.
   *
   * @param sql the statement as submitted, which the status and the history show
   * @param use collects the query's table usage, which is complete before the query finishes
   * @param onFinished records the final status before subscribers are notified, so that a client
   *     that sees the final state also finds the record; must not throw
   */
  public TrackedQuery(
      QueryContext context,
      String sql,
      ClusterLimits limits,
      QueryCanceller canceller,
      StatementUsage use,
      Consumer<QueryStatus> onFinished) {
    this.submitted = context;
    this.context = context;
    this.limits = limits;
    this.use = use;
    this.canceller = canceller;
    this.onFinished = onFinished;
    this.access = OutputAccess.personal(context.caller());
    this.shownSql = abbreviate(sql);
  }

  public static String abbreviate(String sql) {
    return sql.length() <= SQL_CHARS_MAX ? sql : sql.substring(0, SQL_CHARS_MAX);
  }

  public QueryContext context() {
    return context;
  }

  /** Replaces the request with the one to run. The history and the audit log show the original. */
  public void rewritten(QueryContext replacement) {
    context = replacement;
  }

  /** Returns the limits of the query's cluster at submission time. */
  public ClusterLimits limits() {
    return limits;
  }

  public QueryMeter meter() {
    return meter;
  }

  public StatementUsage use() {
    return use;
  }

  public QueryCanceller canceller() {
    return canceller;
  }

  @Override
  public String id() {
    return context.queryId();
  }

  /** Sets the state and notifies subscribers. */
  public void moveTo(QueryState next) {
    state = next;
    notifyListeners();
  }

  /**
   * Records that the query waits. Does not block. A wait that fails is not ended, so that the
   * deadline timer reports the same reason as the waiting thread.
   */
  void waitFor(Supplier<QueueWait> reason) {
    waitReason = reason;
  }

  /** Records the slot of the query's current attempt, which ends its wait. */
  void admitted(AdmissionController.Permit permit) {
    slot = permit;
    endWait();
  }

  AdmissionController.@Nullable Permit slot() {
    return slot;
  }

  void endWait() {
    waitReason = null;
  }

  /** Returns the reason for which the query waits; null if it does not. */
  @Nullable QueueWait currentWait() {
    Supplier<QueueWait> reason = waitReason;
    return reason == null ? null : reason.get();
  }

  /** Records that the client reads the result only once. */
  public void expectSingleRead() {
    singleRead = true;
  }

  boolean isSingleRead() {
    return singleRead;
  }

  /** Returns whether a client that reads the result only once has received its rows or error. */
  boolean isDelivered() {
    return singleRead && (read || failure != null);
  }

  /** Adopts the statement's kind and its rules for the history and the audit log. */
  public void parsed(Descriptor statement) {
    history = statement.history();
    kind = statement.kind();
    use.auditAs(statement.audit().object(submitted));
  }

  /** Records that the query does not run because its cluster is suspended, which is no failure. */
  public void decline() {
    declined = true;
  }

  /** Returns whether the history omits the query, or every idle Stream would cause writes. */
  boolean isPoll() {
    return declined || (history == Descriptor.History.POLLED && failure == null);
  }

  public void kind(String statementKind) {
    kind = statementKind;
  }

  /**
   * Records the tables and views that the query reads. From then on, a user needs permissions on
   * those relations to see the query's rows and errors; having submitted the query is not enough.
   */
  public void resolved(Resolution resolution) {
    access =
        resolution
            .access(context.caller())
            .withStart(context.submitted(), context.request().timeZone());
    reads(resolution);
  }

  /** Records the tables that the statement's statistics describe. */
  public void reads(Resolution resolution) {
    rowCountsHidden = resolution.hasRowFilter();
    meter.tables(resolution.pinned());
    resolution.relations().keySet().forEach(key -> use.auditRead(key.name()));
  }

  public void columns(List<ResultColumn> resultColumns) {
    columns = resultColumns;
  }

  public void filterFindings(List<FilterFinding> findings) {
    filterFindings = findings;
  }

  /** Returns whether the query has a warning with this code, or too many to tell. */
  public boolean hasWarning(WarningCode code) {
    return warnings.stream().anyMatch(warning -> warning.code() == code)
        || warnings.size() > WARNINGS_MAX;
  }

  /** Adds a warning, unless an earlier attempt of the statement has added it. */
  public void warn(Warning warning) {
    warnings.addIfAbsent(
        warnings.size() < WARNINGS_MAX
            ? warning
            : WarningCode.TOO_MANY_WARNINGS.of("Further warnings are not shown."));
  }

  /** Finishes the query successfully, taking ownership of the result reference, if any. */
  public void succeed(@Nullable StoredResult stored) {
    result = stored;
    if (stored != null) {
      columns = stored.columns();
    }
    WarningCode.LOSSY_CONVERSION.ofEach(ArrowTypeMapping.warningsOf(columns)).forEach(this::warn);
    meter.percent(100);
    finish(QueryState.SUCCEEDED);
  }

  /** Finishes the query as failed or cancelled. */
  public void fail(WeirException e) {
    failure = e;
    finish(e.code() == ErrorCode.CANCELLED ? QueryState.CANCELLED : QueryState.FAILED);
  }

  private void finish(QueryState finalState) {
    meter.ended();
    if (!isPoll()) {
      onFinished.accept(CredentialRedactor.redactError(status(finalState), shownSql));
    }
    state = finalState;
    notifyListeners();
    listeners.clear();
    end.countDown();
  }

  /** Sends the current status to all subscribers. */
  void notifyListeners() {
    if (!listeners.isEmpty()) {
      QueryStatus status = status();
      listeners.forEach(listener -> listener.accept(status));
    }
  }

  /**
   * Notifies subscribers if a running query has progressed or a heartbeat is due. Queued queries
   * only send heartbeats and new reasons for their wait, so hundreds can wait cheaply while a
   * cluster starts. Must be called by a single thread.
   */
  public void publishProgress() {
    if (listeners.isEmpty() || state.isFinal()) {
      return;
    }
    long now = System.nanoTime();
    Progress progress = Progress.of(meter.stats());
    boolean progressed = state == QueryState.RUNNING && !progress.equals(published);
    QueueWait wait = currentWait();
    if (progressed
        || !Objects.equals(wait, publishedWait)
        || now - publishedNanos > HEARTBEAT_NANOS) {
      publishedWait = wait;
      published = progress;
      publishedNanos = now;
      notifyListeners();
    }
  }

  public @Nullable WeirException failure() {
    return failure;
  }

  @Override
  public QueryStatus status() {
    // Read the volatile state before the other fields. A finishing query writes those fields first,
    // so a final state guarantees that they are complete.
    return status(state);
  }

  private QueryStatus status(QueryState now) {
    WeirException e = failure;
    ErrorBody.Detail error = now.isFinal() && e != null ? ErrorBody.of(e, id()).error() : null;
    QueryStats stats = meter.stats();
    List<Warning> shown = now == QueryState.SUCCEEDED ? List.copyOf(warnings) : waitNotice(now);
    return new QueryStatus(
        id(),
        CredentialRedactor.redact(shownSql, kind == null ? null : history, now),
        context.caller().actor().principal(),
        context.origin(),
        now,
        kind,
        columns,
        rowCountsHidden ? stats.withoutRowCounts() : stats,
        error,
        context.submitted().toEpochMilli(),
        shown.stream().map(Warning::message).toList(),
        shown.isEmpty() ? null : shown.stream().map(warning -> warning.code().name()).toList(),
        access,
        filterFindings);
  }

  private List<Warning> waitNotice(QueryState now) {
    QueueWait wait = now == QueryState.QUEUED ? currentWait() : null;
    return wait == null ? List.of() : List.of(WarningCode.QUEUED.of(wait.notice()));
  }

  @Override
  public QueryStatus await() throws InterruptedException {
    end.await();
    return status();
  }

  @Override
  public Subscription follow(Consumer<QueryStatus> listener) {
    GuardedListener guarded = new GuardedListener(listener);
    listeners.add(guarded);
    // The listener is added before this call, so it cannot miss the final status of a query that
    // finishes concurrently.
    guarded.accept(status());
    return () -> {
      guarded.close();
      listeners.remove(guarded);
    };
  }

  @Override
  public void cancel() {
    if (!state.isFinal()) {
      canceller.stop(new WeirException(ErrorCode.CANCELLED, "the query was cancelled", null));
    }
  }

  @Override
  public void writeJsonRows(long offset, int rowsMax, OutputStream out) throws IOException {
    try (StoredResult stored = open()) {
      stored.writeJsonRows(offset, rowsMax, out);
      read = true;
    }
  }

  @Override
  public void writeArrow(OutputStream out) throws IOException {
    try (StoredResult stored = open()) {
      stored.writeArrow(out);
    }
  }

  private StoredResult open() {
    WeirException e = failure;
    if (e != null) {
      throw e;
    }
    StoredResult stored = result;
    if (stored == null) {
      throw new WeirException(
          ErrorCode.QUERY_NOT_FOUND,
          state.isFinal() ? "the result of the query has expired" : "the query has not finished",
          state.isFinal()
              ? Hints.RESULT_GONE
              : "Wait until the query's state is SUCCEEDED before fetching its result.");
    }
    return stored.retain();
  }

  /**
   * Releases the query's reference to its result, which is deleted once no other references remain.
   */
  void expire() {
    StoredResult stored = result;
    result = null;
    if (stored != null) {
      stored.close();
    }
  }

  /** Serializes calls to a listener and suppresses any after the final status. */
  private static final class GuardedListener implements Consumer<QueryStatus> {
    private final Consumer<QueryStatus> listener;
    private boolean done;

    GuardedListener(Consumer<QueryStatus> listener) {
      this.listener = listener;
    }

    @Override
    public synchronized void accept(QueryStatus status) {
      if (!done) {
        done = status.state().isFinal();
        listener.accept(status);
      }
    }

    synchronized void close() {
      done = true;
    }
  }
}
