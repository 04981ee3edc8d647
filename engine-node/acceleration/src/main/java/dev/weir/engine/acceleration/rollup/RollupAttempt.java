package dev.weir.engine.acceleration.rollup;

import dev.weir.contracts.query.RollupUse;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.rollup.RollupMatch;
import dev.weir.engine.analyzer.rollup.RollupPlan;
import dev.weir.engine.analyzer.rollup.RollupShape;
import dev.weir.engine.execution.duckdb.Cancellation;
import dev.weir.engine.execution.duckdb.RunProfile;
import dev.weir.engine.execution.statement.DuckSession;
import dev.weir.engine.execution.statement.RollupScans;
import dev.weir.engine.execution.statement.RollupStatement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The use of rollups by one statement, which holds their files until it is closed. Used by one
 * thread.
 */
public final class RollupAttempt implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RollupAttempt.class);

  /** Limits the heap that the keys of rollups and candidates take. */
  private static final int SHAPE_CHARS_MAX = 16_384;

  private final RollupStore store;
  private final RollupMaintenance maintenance;
  private final RollupMetrics metrics;
  private final long rowsMin;
  private final RollupStatement statement;
  private final Cancellation cancellation;
  private final RollupScans scans;
  private final List<RollupContents> held = new ArrayList<>();
  private final Map<RollupMatch, RollupPlan.Stored> relations = new LinkedHashMap<>();
  private final Map<Rollup, String> served = new LinkedHashMap<>();
  private final Set<Rollup> missed = new LinkedHashSet<>();
  private boolean searched;
  private @Nullable RollupUse use;
  private long startNanos;

  /**
   * @param rowsMin the size of the smallest table with rollups; at 0, a statement builds its own
   *     rollups
   */
  RollupAttempt(
      RollupStore store,
      RollupMaintenance maintenance,
      RollupMetrics metrics,
      long rowsMin,
      RollupStatement statement,
      Cancellation cancellation) {
    this.store = store;
    this.maintenance = maintenance;
    this.metrics = metrics;
    this.rowsMin = rowsMin;
    this.statement = statement;
    this.cancellation = cancellation;
    this.scans = statement.scans(cancellation);
  }

  /**
   * Opens the statement's session. Only the first session can read rollups, so a retry runs the
   * statement unchanged.
   *
   * @param ordinary opens the session that reads the tables
   */
  public DuckSession open(Supplier<DuckSession> ordinary) {
    Optional<RollupPlan.Rewritten> rewritten = searched ? Optional.empty() : tryRewrite();
    searched = true;
    startNanos = System.nanoTime();
    DuckSession session =
        rewritten.isEmpty() || rewritten.get().readsTables()
            ? ordinary.get()
            : statement.openWithoutTables();
    if (rewritten.isPresent() && session.replaceSql(rewritten.get().sql())) {
      use = RollupUse.of(String.join("; ", served.values()));
    } else if (isServed()) {
      served.clear();
      use = Refusal.REWRITE_FAILED.toUse();
    }
    session.reportRollup(use, scans.bytesFetched());
    return session;
  }

  /** Returns whether the last session reads a rollup. */
  public boolean isServed() {
    return !served.isEmpty();
  }

  /** Returns the profiles of the work that the statement did to refresh rollups. */
  public List<RunProfile> refreshProfiles() {
    return scans.profiles();
  }

  private Optional<RollupPlan.Rewritten> tryRewrite() {
    try {
      return statement.resolution().relations().isEmpty() || !statement.hasAggregate()
          ? Optional.empty()
          : rewrite();
    } catch (RuntimeException e) {
      cancellation.check();
      // If the statement is at fault, running it unchanged reports the error.
      LOG.debug("cannot rewrite a statement for rollups", e);
      use = Refusal.REWRITE_FAILED.toUse();
      return Optional.empty();
    }
  }

  private Optional<RollupPlan.Rewritten> rewrite() {
    Refusal refusal = findRefusal();
    if (refusal != null) {
      use = refusal.toUse();
      return Optional.empty();
    }
    RollupPlan plan = statement.match();
    use =
        plan.reasons().isEmpty()
            ? Refusal.SMALL_TABLE.toUse()
            : RollupUse.none(plan.reasons().getFirst());
    for (RollupMatch match : plan.matches()) {
      if (isLarge(match.shape().fact())) {
        lookUp(match);
      }
    }
    return relations.isEmpty() ? Optional.empty() : plan.rewrite(relations);
  }

  private @Nullable Refusal findRefusal() {
    Resolution resolution = statement.resolution();
    if (store.bytesMax() <= 0) {
      return Refusal.DISABLED;
    }
    if (resolution.readsExternal()) {
      return Refusal.EXTERNAL;
    }
    if (statement.readsSearchPath()) {
      return Refusal.REWRITE_FAILED;
    }
    if (resolution.visible().keySet().stream().noneMatch(this::isLarge)) {
      return Refusal.SMALL_TABLE;
    }
    return statement.hasRepeatablePolicies() ? null : Refusal.POLICY;
  }

  private boolean isLarge(RelationKey key) {
    return statement.resolution().relations().get(key) instanceof ResolvedTable
        && scans.snapshot(key).rowsTotal() >= Math.max(1, rowsMin);
  }

  private void lookUp(RollupMatch match) {
    if (match.shapes().stream().anyMatch(shape -> shape.toString().length() > SHAPE_CHARS_MAX)) {
      use = Refusal.TOO_LONG.toUse();
      return;
    }
    String inputs = RollupKey.inputsOf(match.shape(), statement);
    List<Rollup> built = store.listBuilt(inputs);
    for (Rollup rollup : built) {
      if (match.isServedBy(rollup.shape()) && serve(match, rollup)) {
        return;
      }
    }
    Rollup own = null;
    for (RollupShape shape : match.shapes()) {
      RollupKey key = new RollupKey(shape, inputs);
      own = Objects.requireNonNullElseGet(store.find(key), () -> track(key, match));
      if (own.failure() == null && !built.contains(own) && serve(match, own)) {
        return;
      }
      if (own.failure() != Refusal.TOO_MANY_GROUPS && own.failure() != Refusal.TYPE) {
        break;
      }
    }
    missed.add(own);
    use = maintenance.explainMiss(own).toUse();
  }

  private Rollup track(RollupKey key, RollupMatch match) {
    BuildBackoff backoff = store.backoffOf(RollupKey.withoutSnapshots(key.shape(), statement));
    return store.track(new Rollup(key, statement.columns(), match.filterKeys(), backoff));
  }

  private boolean serve(RollupMatch match, Rollup rollup) {
    try {
      RollupContents contents = maintenance.acquire(rollup, scans, rowsMin == 0);
      if (contents == null) {
        cancellation.check();
        return false;
      }
      held.add(contents);
      Partial total = contents.total();
      relations.put(
          match,
          new RollupPlan.Stored(
              rollup.shape(), contents.columns().decode(total.files(), total.signed())));
      // The stored shape may have expressions from another user's query.
      String keys = match.describeKeys();
      served.put(
          rollup,
          rollup.name()
              + " of "
              + match.shape().fact().name()
              + (keys.isEmpty() ? "" : " by " + keys));
      if (contents.needsMerge()) {
        maintenance.scheduleMerge(rollup, statement);
      }
      return true;
    } catch (RuntimeException e) {
      cancellation.check();
      maintenance.discard(rollup, e);
      return false;
    }
  }

  /** Records that the statement succeeded, and schedules the builds that misses have paid for. */
  public void complete(long rowsScanned) {
    Duration time = Duration.ofNanos(System.nanoTime() - startNanos);
    metrics.queried(served.size(), missed.size());
    served.keySet().forEach(store::recordHit);
    for (Rollup rollup : missed) {
      long rows = scans.snapshot(rollup.shape().fact()).rowsTotal();
      if (rowsScanned > 0 && rollup.recordMiss(Math.min(1, (double) rowsScanned / rows), time)) {
        maintenance.scheduleBuild(
            rollup, statement, time.multipliedBy(Math.clamp(rows / rowsScanned, 1, 10)));
      }
    }
  }

  @Override
  public void close() {
    held.forEach(RollupContents::release);
  }
}
