package dev.weir.engine.gateway;

import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.lineage.StatementUse;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.result.StoredResult;
import dev.weir.engine.session.QueryContext;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A query from submission to the end of its result's life. Thread-safe. */
final class TrackedQuery implements QueryHandle {
  /** Who follows is told something at least this often: proxies cut off what is silent. */
  private static final long SILENCE_MAX_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Of a statement's text in its status. */
  private static final int SQL_CHARS_MAX = 10_000;

  /** Further warnings are replaced by one that says so. */
  private static final int WARNINGS_MAX = 100;

  private final QueryContext context;
  private final ClusterLimits limits;
  private final String shownSql;
  private final QueryMeter meter = new QueryMeter();
  private final StatementUse use;
  private final CountDownLatch end = new CountDownLatch(1);
  private final List<Consumer<QueryStatus>> listeners = new CopyOnWriteArrayList<>();
  private final CopyOnWriteArrayList<String> warnings = new CopyOnWriteArrayList<>();
  private final Stopper stopper;
  private final Consumer<QueryStatus> ended;

  private volatile QueryState state = QueryState.QUEUED;
  private volatile OutputAccess access;
  private volatile boolean rowCountsHidden;
  private volatile @Nullable String kind;
  private volatile List<ResultColumn> columns = List.of();
  private volatile @Nullable WeirException failure;
  private volatile @Nullable StoredResult result;

  /** What of the progress was told last, and when. Of the thread that calls tellNews alone. */
  private @Nullable Progress told;

  private long toldNanos = System.nanoTime();

  /** What people see move while a query runs; clocks of their own tell them the time. */
  private record Progress(double percent, long rowsRead, long rowsReturned, long bytesReturned) {
    static Progress of(QueryStats stats) {
      return new Progress(
          stats.percent(), stats.rowsRead(), stats.rowsReturned(), stats.bytesReturned());
    }
  }

  /**
   * @param use what it does with tables, which it tells before it has ended
   * @param ended notes how the query has ended, before anybody is told: who sees the end finds it
   *     noted. Must not fail
   */
  TrackedQuery(
      QueryContext context,
      ClusterLimits limits,
      Stopper stopper,
      StatementUse use,
      Consumer<QueryStatus> ended) {
    this.context = context;
    this.limits = limits;
    this.use = use;
    this.stopper = stopper;
    this.ended = ended;
    this.access = OutputAccess.personal(context.caller());
    String sql = context.request().sql();
    this.shownSql = sql.length() <= SQL_CHARS_MAX ? sql : sql.substring(0, SQL_CHARS_MAX);
  }

  QueryContext context() {
    return context;
  }

  /** The limits of its cluster at the time of submission. */
  ClusterLimits limits() {
    return limits;
  }

  QueryMeter meter() {
    return meter;
  }

  StatementUse use() {
    return use;
  }

  Stopper stopper() {
    return stopper;
  }

  @Override
  public String id() {
    return context.queryId();
  }

  /** Moves on, unless it has ended. */
  void moveTo(QueryState next) {
    state = next;
    tell();
  }

  void kind(String statementKind) {
    kind = statementKind;
  }

  /** From here on, the rows and errors depend on these relations instead of on the user. */
  void resolved(Resolution resolution) {
    access = resolution.access(context.caller());
    rowCountsHidden = resolution.hasRowFilter();
    meter.tables(resolution.pinned());
  }

  void columns(List<ResultColumn> known) {
    columns = known;
  }

  /** Adds a warning, unless an earlier attempt of the statement has added it. */
  void warn(String warning) {
    warnings.addIfAbsent(
        warnings.size() < WARNINGS_MAX ? warning : "Further warnings are not shown.");
  }

  /** Ends well. The query takes over the reference, when there is one. */
  void succeed(@Nullable StoredResult kept) {
    result = kept;
    if (kept != null) {
      columns = kept.columns();
    }
    meter.percent(100);
    finish(QueryState.SUCCEEDED);
  }

  /** Ends badly. */
  void fail(WeirException e) {
    failure = e;
    finish(e.code() == ErrorCode.CANCELLED ? QueryState.CANCELLED : QueryState.FAILED);
  }

  private void finish(QueryState last) {
    meter.ended();
    ended.accept(Credentials.redactError(status(last), shownSql));
    state = last;
    tell();
    listeners.clear();
    end.countDown();
  }

  /** Tells those who follow how it stands. */
  void tell() {
    if (!listeners.isEmpty()) {
      QueryStatus status = status();
      listeners.forEach(listener -> listener.accept(status));
    }
  }

  /**
   * Tells those who follow how a query that runs goes on, when it does, and that one that waits is
   * still there. Hundreds may wait while a cluster starts: they cost nothing. Called by one thread.
   */
  void tellNews() {
    if (listeners.isEmpty() || state.isFinal()) {
      return;
    }
    long now = System.nanoTime();
    Progress progress = Progress.of(meter.stats());
    boolean news = state == QueryState.RUNNING && !progress.equals(told);
    if (news || now - toldNanos > SILENCE_MAX_NANOS) {
      told = progress;
      toldNanos = now;
      tell();
    }
  }

  @Nullable WeirException failure() {
    return failure;
  }

  @Override
  public QueryStatus status() {
    // The state first: what belongs to a final state was written before it.
    return status(state);
  }

  private QueryStatus status(QueryState now) {
    WeirException e = failure;
    ErrorBody.Detail error = now.isFinal() && e != null ? ErrorBody.of(e, id()).error() : null;
    QueryStats stats = meter.stats();
    return new QueryStatus(
        id(),
        Credentials.redact(shownSql, kind, now),
        context.caller().principal(),
        context.origin(),
        now,
        kind,
        columns,
        rowCountsHidden ? stats.withoutRowCounts() : stats,
        error,
        context.submitted().toEpochMilli(),
        now == QueryState.SUCCEEDED ? warnings : List.of(),
        access);
  }

  @Override
  public QueryStatus await() throws InterruptedException {
    end.await();
    return status();
  }

  @Override
  public Subscription follow(Consumer<QueryStatus> listener) {
    OnceFinal once = new OnceFinal(listener);
    listeners.add(once);
    // Added first: a query that ends behind this status tells the listener itself.
    once.accept(status());
    return () -> {
      once.close();
      listeners.remove(once);
    };
  }

  @Override
  public void cancel() {
    if (!state.isFinal()) {
      stopper.stop(new WeirException(ErrorCode.CANCELLED, "the query was cancelled", null));
    }
  }

  @Override
  public void writeJsonRows(long offset, int rowsMax, OutputStream out) throws IOException {
    try (StoredResult stored = open()) {
      stored.writeJsonRows(offset, rowsMax, out);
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
          state.isFinal() ? "the result of the query has expired" : "the query has not ended",
          state.isFinal() ? "Run it again." : "Follow it until its state is SUCCEEDED.");
    }
    return stored.retain();
  }

  /** Lets go of the result, which is then gone unless somebody else holds it. */
  void expire() {
    StoredResult stored = result;
    result = null;
    if (stored != null) {
      stored.close();
    }
  }

  /** Calls in order, and nothing after the final status. */
  private static final class OnceFinal implements Consumer<QueryStatus> {
    private final Consumer<QueryStatus> listener;
    private boolean done;

    OnceFinal(Consumer<QueryStatus> listener) {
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
