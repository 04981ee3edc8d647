package dev.weir.database.activity;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.ClusterQuery;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.QueryUsage;
import dev.weir.database.MetadataDatabase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Accesses the tables of the query history and the usage totals derived from it. Thread-safe. */
final class HistoryRepository {
  private static final HistoryTable STATEMENTS = new StatementTable();
  private static final HistoryTable CACHE_HITS = new CacheHitTable();

  /** A table is pruned each time it has grown by a twentieth of its limit. */
  private static final int PRUNINGS = 20;

  /** The statements of one tenant in one table. */
  private record Partition(HistoryTable table, String tenant) {
    static Partition of(FinishedQuery query) {
      return new Partition(
          query.status().stats().cacheHit() ? CACHE_HITS : STATEMENTS, query.caller().tenant());
    }
  }

  private final Supplier<MetadataDatabase> database;
  private final int entriesMax;

  /**
   * Number of inserts left until old statements are next deleted. It starts at zero, so that even a
   * short-lived process deletes them once.
   */
  private final Map<Partition, Integer> untilPruning = new ConcurrentHashMap<>();

  /**
   * Creates the repository.
   *
   * @param entriesMax number of cache hits, and of other statements, that are retained per tenant
   */
  HistoryRepository(Supplier<MetadataDatabase> database, int entriesMax) {
    this.database = database;
    this.entriesMax = entriesMax;
  }

  /**
   * Stores statements and adds them to the usage totals. Idempotent: each statement is counted
   * once.
   */
  void insert(List<FinishedQuery> queries) {
    Map<Partition, List<FinishedQuery>> partitions =
        queries.stream().collect(Collectors.groupingBy(Partition::of));
    database
        .get()
        .transact(
            connection -> {
              List<FinishedQuery> added = new ArrayList<>();
              for (Map.Entry<Partition, List<FinishedQuery>> each : partitions.entrySet()) {
                Partition partition = each.getKey();
                added.addAll(
                    partition.table().insertNew(connection, partition.tenant(), each.getValue()));
              }
              UsageTotals.add(connection, added);
              return added;
            });
    partitions.forEach((partition, inserted) -> pruneWhenDue(partition, inserted.size()));
  }

  MetadataDatabase database() {
    return database.get();
  }

  private void pruneWhenDue(Partition partition, int inserted) {
    if (untilPruning.merge(partition, -inserted, Integer::sum) > 0) {
      return;
    }
    untilPruning.put(partition, entriesMax / PRUNINGS);
    database
        .get()
        .transact(
            connection -> {
              UsageTotals.prune(connection, partition.tenant());
              partition.table().prune(connection, partition.tenant(), entriesMax);
              return partition;
            });
  }

  /** Lists statements, newest first. */
  List<QueryStatus> list(Caller caller, int limit) {
    return database
        .get()
        .transact(
            connection -> {
              List<QueryStatus> all = new ArrayList<>(STATEMENTS.list(connection, caller, limit));
              all.addAll(CACHE_HITS.list(connection, caller, limit));
              all.sort(Comparator.comparing(QueryStatus::id).reversed());
              return List.copyOf(all.subList(0, Math.min(limit, all.size())));
            });
  }

  HistoryPage search(
      Caller caller,
      HistoryFilter filter,
      List<ClusterQuery> active,
      HistoryPage.Order order,
      int offset,
      int limit) {
    return database
        .get()
        .transact(
            connection ->
                new HistorySearch(connection, caller, filter)
                    .run(active, order, offset, limit, entriesMax));
  }

  Optional<QueryStatus> find(String id, Caller caller) {
    return database
        .get()
        .transact(
            connection -> {
              Optional<QueryStatus> found = STATEMENTS.find(connection, caller, id);
              return found.isPresent() ? found : CACHE_HITS.find(connection, caller, id);
            });
  }

  List<QueryUsage> listUsage(Caller caller) {
    return database.get().transact(connection -> UsageTotals.list(connection, caller));
  }
}
