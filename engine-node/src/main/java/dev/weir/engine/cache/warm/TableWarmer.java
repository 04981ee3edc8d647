package dev.weir.engine.cache.warm;

import dev.weir.contracts.config.CacheStrategy;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.ListRelationsRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import io.grpc.StatusRuntimeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the catalog for new and changed tables, and prefetches those whose queries are routed to
 * this node. Runs until closed.
 */
public final class TableWarmer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TableWarmer.class);
  private static final long EVERY_MILLIS = 3_000;
  private static final long META_MILLIS = 5_000;

  /** The only tenant. */
  private static final String TENANT = "default";

  private final MetaServiceBlockingStub meta;
  private final TableLoad load;
  private final CacheStrategy strategy;
  private final Supplier<Predicate<String>> own;

  /**
   * The metadata location of each prefetched table, by table UUID. Accessed only by the timer
   * thread.
   */
  private Map<String, String> brought = new HashMap<>();

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("table-warmer").factory());

  private TableWarmer(
      MetaServiceBlockingStub meta,
      TableLoad load,
      CacheStrategy strategy,
      Supplier<Predicate<String>> own) {
    this.meta = meta;
    this.load = load;
    this.strategy = strategy;
    this.own = own;
  }

  /**
   * Starts polling.
   *
   * @param strategy must not be LOAD_ON_DEMAND
   * @param own supplies a predicate on table UUIDs that tests whether a table's queries are
   *     currently routed to this node
   */
  public static TableWarmer start(
      MetaServiceBlockingStub meta,
      TableLoad load,
      CacheStrategy strategy,
      Supplier<Predicate<String>> own) {
    TableWarmer warmer = new TableWarmer(meta, load, strategy, own);
    var unused =
        warmer.timer.scheduleWithFixedDelay(warmer::look, 0, EVERY_MILLIS, TimeUnit.MILLISECONDS);
    return warmer;
  }

  private void look() {
    try {
      Predicate<String> ownNow = own.get();
      Map<String, String> now = new HashMap<>();
      for (Relation table : tables()) {
        if (ownNow.test(table.getUuid())) {
          bring(table);
          now.put(table.getUuid(), table.getMetadataLocation());
        }
      }
      brought = now;
    } catch (StatusRuntimeException e) {
      LOG.warn("warm.look status=" + e.getStatus());
    } catch (RuntimeException e) {
      LOG.warn("warm.look failed", e);
    }
  }

  private void bring(Relation table) {
    if (table.getMetadataLocation().equals(brought.get(table.getUuid()))) {
      return;
    }
    try {
      boolean whole = load.run(table, strategy == CacheStrategy.LOAD_ALL);
      LOG.info(
          "warm.table uuid=" + table.getUuid() + (whole ? "" : " incomplete: the cache is full"));
    } catch (WeirException e) {
      // Queries will hit the same failure and report it with more context.
      LOG.warn("warm.table uuid=" + table.getUuid(), e);
    }
  }

  /**
   * Lists the tables as an administrator. This is safe because each query is authorized separately.
   */
  private List<Relation> tables() {
    MetaServiceBlockingStub soon = meta.withDeadlineAfter(META_MILLIS, TimeUnit.MILLISECONDS);
    return soon
        .listPrincipals(ListPrincipalsRequest.newBuilder().setTenant(TENANT).build())
        .getPrincipalsList()
        .stream()
        .filter(Principal::getAdmin)
        .findFirst()
        .map(
            admin ->
                soon.listRelations(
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
    timer.shutdownNow();
  }
}
