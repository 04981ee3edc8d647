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
 * A bounded buffer that records which tables this process's recent statements read and wrote. A
 * consumer polls the records and aggregates them. Adding a record never blocks a statement: records
 * that are not polled in time are dropped. Thread-safe.
 */
public final class TableUsageBuffer {
  /** Maximum number of buffered usage records. */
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
   * Returns the lineage of the views that a query read, skipping views that this buffer has already
   * reported. This captures the lineage of views that were created before the buffer existed.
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
   * Returns the usage records that the caller has not seen yet.
   *
   * @param lastSeen the sequence number of the last record that the caller has seen, keyed by the
   *     ID of the buffer that produced it
   */
  public synchronized TableUseLog after(Map<String, Long> lastSeen) {
    long number = lastSeen.getOrDefault(id, 0L);
    return new TableUseLog(id, uses.stream().filter(use -> use.number() > number).toList());
  }
}
