package dev.weir.engine.cache.warm;

import dev.weir.contracts.config.FileCacheStrategy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.ListRelationsRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.task.PeriodicTask;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the catalog for new and changed tables, and prefetches those that this node owns. Runs
 * until closed.
 */
public final class TableWarmer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TableWarmer.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);
  private static final long META_MILLIS = 5_000;

  /** The tenant whose tables are prefetched. Weir currently has only this tenant. */
  private static final String TENANT = "default";

  private final MetaServiceBlockingStub meta;
  private final TablePrefetcher prefetcher;
  private final FileCacheStrategy strategy;
  private final Supplier<BiPredicate<String, Integer>> affinity;
  private final BooleanSupplier paused;

  /**
   * The metadata location of each prefetched table, by table UUID. Accessed only by the timer
   * thread.
   */
  private Map<String, String> prefetched = new HashMap<>();

  /**
   * The replication factor at each current metadata location; 0 if the file is unreadable. Accessed
   * only by the timer thread.
   */
  private Map<String, Integer> replications = new HashMap<>();

  private final PeriodicTask timer = PeriodicTask.every("table-warmer", POLL_INTERVAL, this::poll);

  private TableWarmer(
      MetaServiceBlockingStub meta,
      TablePrefetcher prefetcher,
      FileCacheStrategy strategy,
      Supplier<BiPredicate<String, Integer>> affinity,
      BooleanSupplier paused) {
    this.meta = meta;
    this.prefetcher = prefetcher;
    this.strategy = strategy;
    this.affinity = affinity;
    this.paused = paused;
  }

  /**
   * Starts polling the catalog.
   *
   * @param strategy what to prefetch; must not be LOAD_ON_DEMAND
   * @param affinity supplies a predicate that tests, for a table's UUID and replication factor,
   *     whether this node currently owns the table
   * @param paused whether the node is in standby, whose released caches prefetching would refill
   */
  public static TableWarmer start(
      MetaServiceBlockingStub meta,
      TablePrefetcher prefetcher,
      FileCacheStrategy strategy,
      Supplier<BiPredicate<String, Integer>> affinity,
      BooleanSupplier paused) {
    TableWarmer warmer = new TableWarmer(meta, prefetcher, strategy, affinity, paused);
    warmer.timer.startNow();
    return warmer;
  }

  private void poll() {
    if (paused.getAsBoolean()) {
      return;
    }
    BiPredicate<String, Integer> owned = affinity.get();
    Map<String, String> now = new HashMap<>();
    Map<String, Integer> factors = new HashMap<>();
    for (Relation table : tables()) {
      String location = table.getMetadataLocation();
      try {
        Integer known = replications.get(location);
        int replication = known == null ? prefetcher.loadReplication(table) : known;
        factors.put(location, replication);
        if (owned.test(table.getUuid(), replication)) {
          now.put(table.getUuid(), location);
          prefetch(table);
        }
      } catch (WeirException e) {
        // Queries will hit the same failure and report it with more context.
        LOG.warn("cannot prefetch a table: uuid=" + table.getUuid(), e);
        if (e.code() == ErrorCode.UNAVAILABLE) {
          now.remove(table.getUuid());
        } else {
          factors.putIfAbsent(location, 0);
        }
      }
    }
    prefetched = now;
    replications = factors;
  }

  private void prefetch(Relation table) {
    if (table.getMetadataLocation().equals(prefetched.get(table.getUuid()))) {
      return;
    }
    boolean complete = prefetcher.prefetch(table, strategy == FileCacheStrategy.LOAD_ALL);
    // A streamed table changes between any two polls.
    if (!complete || !prefetched.containsKey(table.getUuid())) {
      LOG.info(
          "prefetched a table: uuid="
              + table.getUuid()
              + (complete ? "" : " (incomplete: the cache is full)"));
    }
  }

  /**
   * Lists the tables as an administrator. This is safe because each query is authorized separately.
   */
  private List<Relation> tables() {
    MetaServiceBlockingStub stub = meta.withDeadlineAfter(META_MILLIS, TimeUnit.MILLISECONDS);
    return stub
        .listPrincipals(ListPrincipalsRequest.newBuilder().setTenant(TENANT).build())
        .getPrincipalsList()
        .stream()
        .filter(Principal::getAdmin)
        .findFirst()
        .map(
            admin ->
                stub.listRelations(
                        ListRelationsRequest.newBuilder()
                            .setTenant(TENANT)
                            .setPrincipal(admin.getName())
                            .build())
                    .getRelationsList())
        .orElse(List.of())
        .stream()
        .filter(relation -> relation.getKind() == RelationKind.TABLE)
        .toList();
  }

  @Override
  public void close() {
    timer.close();
  }
}
