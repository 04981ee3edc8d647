package dev.weir.engine.stream.ingest;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.RemovalCause;
import com.github.benmanes.caffeine.cache.Scheduler;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.QueryStatus;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records streamed batches in the query history, and thereby in the audit log and the usage totals.
 * The first batch of a user and table is recorded at once. The batches of the next ten minutes
 * share one entry, so that a stream does not displace other entries. Thread-safe.
 */
final class StreamActivity implements AutoCloseable {
  private static final Duration WINDOW = Duration.ofMinutes(10);
  private static final int WINDOWS_MAX = 10_000;

  /** The history is ordered by ID, so an entry's ID starts with its time, as that of a query. */
  private static final int ID_TIME_DIGITS = 12;

  private record Key(String user, String table, Origin.Kind protocol, boolean denied) {}

  /** The batches of one entry. */
  private record Totals(
      Caller caller,
      long startMillis,
      long batches,
      long accepted,
      long rejected,
      @Nullable WeirException denial) {
    Totals plus(Totals next) {
      return batches == 0
          ? next
          : new Totals(
              caller,
              startMillis,
              batches + next.batches,
              accepted + next.accepted,
              rejected + next.rejected,
              denial);
    }
  }

  private final Consumer<FinishedQuery> history;
  private final String cluster;
  private final Cache<Key, AtomicReference<Totals>> windows;

  /**
   * Creates the recorder.
   *
   * @param history must not block
   * @param cluster the ComputeCluster that the usage is attributed to
   */
  StreamActivity(Consumer<FinishedQuery> history, String cluster) {
    this.history = history;
    this.cluster = cluster;
    this.windows =
        Caffeine.newBuilder()
            .maximumSize(WINDOWS_MAX)
            .expireAfter(Expiry.creating((Key _, AtomicReference<Totals> _) -> WINDOW))
            .scheduler(Scheduler.systemScheduler())
            .executor(Runnable::run)
            .removalListener(this::endWindow)
            .build();
  }

  void accepted(Caller caller, String table, Origin.Kind protocol, long accepted, long rejected) {
    add(
        new Key(caller.id(), table, protocol, false),
        new Totals(caller, System.currentTimeMillis(), 1, accepted, rejected, null));
  }

  void denied(Caller caller, String table, Origin.Kind protocol, WeirException denial) {
    add(
        new Key(caller.id(), table, protocol, true),
        new Totals(caller, System.currentTimeMillis(), 1, 0, 0, denial));
  }

  private void add(Key key, Totals batch) {
    windows
        .asMap()
        .compute(
            key,
            (_, pending) -> {
              if (pending == null) {
                record(key, batch);
                return new AtomicReference<>(new Totals(batch.caller(), 0, 0, 0, 0, null));
              }
              pending.accumulateAndGet(batch, Totals::plus);
              return pending;
            });
  }

  private void endWindow(Key key, AtomicReference<Totals> pending, RemovalCause cause) {
    if (cause != RemovalCause.REPLACED && pending.get().batches() > 0) {
      record(key, pending.get());
    }
  }

  private void record(Key key, Totals totals) {
    WeirException denial = totals.denial();
    String summary =
        "-- Streamed to %s: batches=%d accepted=%d rejected=%d"
            .formatted(key.table(), totals.batches(), totals.accepted(), totals.rejected());
    QueryStatus status =
        new QueryStatus(
            HexFormat.of().toHexDigits(totals.startMillis(), ID_TIME_DIGITS)
                + "-"
                + UUID.randomUUID(),
            summary,
            totals.caller().principal(),
            Origin.of(key.protocol()),
            denial == null ? QueryState.SUCCEEDED : QueryState.FAILED,
            "STREAM",
            List.of(),
            QueryStats.ofProgress(0, 100),
            denial == null ? null : ErrorBody.of(denial, null).error(),
            totals.startMillis(),
            List.of(),
            null);
    history.accept(new FinishedQuery(totals.caller(), cluster, status, "Table " + key.table()));
  }

  /** Records the batches that have no entry yet. */
  @Override
  public void close() {
    windows.invalidateAll();
  }
}
