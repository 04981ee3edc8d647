package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.meta.MetaChanges;
import dev.weir.engine.stream.lease.LeasedWork;
import dev.weir.engine.stream.meta.ChangeFeed;
import java.util.Set;

/**
 * The work that refreshes dynamic tables. All tables share one lease, so that tables with a common
 * source take turns in one process instead of failing each other's commits.
 */
final class RefreshScheduler implements LeasedWork {
  private final DynamicTableStore store;
  private final ChangeFeed feed;
  private final RefreshCheck check;
  private final DynamicTableMetrics metrics;

  RefreshScheduler(
      DynamicTableStore store, ChangeFeed feed, RefreshCheck check, DynamicTableMetrics metrics) {
    this.store = store;
    this.feed = feed;
    this.check = check;
    this.metrics = metrics;
  }

  @Override
  public Set<String> names() {
    return store.isEmpty() ? Set.of() : Set.of("scheduler");
  }

  @Override
  public boolean isAffectedBy(MetaChanges changes) {
    return changes.affectsRecords(DynamicTableDefinition.KIND);
  }

  @Override
  public void run(String name) throws InterruptedException {
    try (CheckDispatcher dispatcher = new CheckDispatcher(store, check, metrics);
        ChangeFeed.Subscription _ = feed.subscribe(dispatcher::changed)) {
      dispatcher.run();
    }
  }
}
