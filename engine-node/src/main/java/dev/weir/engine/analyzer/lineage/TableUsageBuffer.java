package dev.weir.engine.analyzer.lineage;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Derivation;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.TableUse;
import dev.weir.contracts.query.TableUseLog;
import dev.weir.engine.analyzer.resolve.Resolution;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A bounded buffer of recent table usage by this process's statements, polled for aggregation. It
 * never blocks a statement: entries that are not polled in time are dropped. Thread-safe.
 */
public final class TableUsageBuffer {
  /** Maximum number of buffered entries. */
  static final int USES_MAX = 10_000;

  private static final long VIEWS_MAX = 10_000;

  private final String id = UUID.randomUUID().toString();
  private final Deque<TableUse> uses = new ArrayDeque<>();
  private long last;

  /**
   * Views whose lineage has been logged, keyed by the location of their immutable metadata file.
   */
  private final Cache<String, Boolean> knownViews =
      Caffeine.newBuilder().maximumSize(VIEWS_MAX).build();

  /** Records the table usage of a successful statement. */
  public void add(Caller caller, QueryStatus status, StatementUsage use) {
    Resolution read = use.takeRead();
    List<Derivation> writes = use.writes();
    if (status.state() != QueryState.SUCCEEDED
        || status.origin().kind() == Origin.Kind.SYSTEM
        || (read == null ? writes.isEmpty() : read.relations().isEmpty())) {
      return;
    }
    List<Derivation> views = read == null ? use.views() : newViews(read);
    Set<String> reads = new TreeSet<>();
    if (read != null) {
      reads.addAll(QuerySources.names(read));
    }
    Stream.concat(writes.stream(), views.stream()).forEach(each -> reads.addAll(each.sources()));
    String sql = status.sql().substring(0, Math.min(status.sql().length(), TableUse.SQL_MAX));
    long now = System.currentTimeMillis();
    synchronized (this) {
      uses.addLast(
          new TableUse(
              ++last,
              caller.tenant(),
              caller.id(),
              status.origin(),
              sql,
              now,
              List.copyOf(reads),
              writes,
              views));
      if (uses.size() > USES_MAX) {
        uses.removeFirst();
      }
    }
  }

  /**
   * Returns the lineage of the query's views that this log has not reported yet. Such views may
   * predate the log.
   */
  private List<Derivation> newViews(Resolution read) {
    return read.views().stream()
        .filter(
            view ->
                knownViews.asMap().putIfAbsent(view.definition().metadataLocation(), true) == null)
        .map(view -> QuerySources.ofView(view, read))
        .toList();
  }

  /**
   * Returns the entries recorded after those that the caller already has.
   *
   * @param lastSeen the last entry number that the caller has seen, by log ID
   */
  public synchronized TableUseLog after(Map<String, Long> lastSeen) {
    long number = lastSeen.getOrDefault(id, 0L);
    return new TableUseLog(id, uses.stream().filter(use -> use.number() > number).toList());
  }
}
