package dev.weir.engine.analyzer.lineage;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.Derivation;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.TableUse;
import dev.weir.contracts.query.TableUseLog;
import dev.weir.engine.analyzer.lineage.StatementUsage.Lineage;
import dev.weir.engine.analyzer.resolve.Resolution;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A bounded buffer that records which tables this process's recent statements read and wrote. A
 * consumer polls the records and aggregates them. Adding a record never blocks a statement: records
 * that are not polled in time are dropped. Thread-safe.
 */
public final class TableUsageBuffer {
  /** Maximum number of buffered usage records. */
  static final int USES_MAX = 10_000;

  private static final long VIEWS_MAX = 10_000;

  private final String id = UUID.randomUUID().toString();
  private final TableUseEntries log = new TableUseEntries(USES_MAX);

  /**
   * Views whose lineage has been logged, keyed by the location of their immutable metadata file.
   */
  private final Cache<String, Boolean> knownViews =
      Caffeine.newBuilder().maximumSize(VIEWS_MAX).build();

  /** Records the table usage of a successful statement. */
  public void add(Caller caller, QueryStatus status, StatementUsage use) {
    Resolution read = use.takeRead();
    Origin.Kind origin = status.origin().kind();
    if (status.state() != QueryState.SUCCEEDED
        || origin == Origin.Kind.SYSTEM
        || origin == Origin.Kind.WEB) {
      return;
    }
    TemporaryLineage temporary = new TemporaryLineage();
    if (read != null) {
      // A transaction may read a view that is never committed.
      List<Derivation> views = caller.inTransaction() ? List.of() : newViews(read);
      add(
          caller,
          status,
          status.sql(),
          QuerySources.names(read),
          new Lineage(use.writes(), views),
          temporary);
    } else {
      add(
          caller,
          status,
          status.sql(),
          List.of(),
          new Lineage(use.writes(), use.views()),
          temporary);
    }
    use.takeCommitted()
        .forEach(
            write -> add(caller, status, write.getKey(), List.of(), write.getValue(), temporary));
  }

  private void add(
      Caller caller,
      QueryStatus status,
      String text,
      List<String> read,
      Lineage lineage,
      TemporaryLineage temporary) {
    List<Derivation> writes = temporary.trace(lineage.writes());
    List<Derivation> views = lineage.views();
    Set<String> reads = new TreeSet<>(read);
    Stream.concat(lineage.writes().stream(), views.stream())
        .forEach(each -> reads.addAll(each.sources()));
    reads.removeIf(TemporaryLineage::isTemporary);
    if (reads.isEmpty() && writes.isEmpty()) {
      return;
    }
    String sql = text.substring(0, Math.min(text.length(), TableUse.SQL_MAX));
    log.add(
        new TableUse(
            0,
            caller.tenant(),
            caller.actor().id(),
            status.origin(),
            sql,
            System.currentTimeMillis(),
            List.copyOf(reads),
            writes,
            views,
            0));
  }

  /**
   * Returns the lineage of the views that a query read, skipping views that this buffer has already
   * reported. This captures the lineage of views that were created before the buffer existed.
   */
  private List<Derivation> newViews(Resolution read) {
    return read.views().stream()
        .filter(view -> view.definition().macro() == null)
        .filter(
            view ->
                knownViews.asMap().putIfAbsent(view.definition().metadataLocation(), true) == null)
        .map(view -> QuerySources.ofView(view, read))
        .toList();
  }

  /**
   * Returns the usage records that the caller has not seen yet.
   *
   * @param lastSeen the sequence number of the last record that the caller has seen, keyed by the
   *     ID of the buffer that produced it
   */
  public TableUseLog after(Map<String, Long> lastSeen) {
    return new TableUseLog(id, log.after(lastSeen.getOrDefault(id, 0L)));
  }
}
