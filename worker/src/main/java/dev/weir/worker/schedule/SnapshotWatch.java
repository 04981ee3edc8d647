package dev.weir.worker.schedule;

import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.meta.ChangeCursor;
import dev.weir.contracts.meta.MetaChanges;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.ChangedObject;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.TableName;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the current snapshots of trigger tables. While the tables are unchanged, a round of checks
 * is one call per tenant. Not thread-safe.
 */
final class SnapshotWatch {
  private static final String DEFAULT_NAMESPACE = "default";

  /** All snapshots are read again at this interval, in case a change is missed. */
  private static final Duration FALLBACK_INTERVAL = Duration.ofMinutes(10);

  private final MetaServiceBlockingStub stub;
  private final MetaServiceCalls meta;
  private final Map<String, ChangeCursor> cursors = new HashMap<>();
  private final Set<String> checkedTenants = new HashSet<>();
  private final Map<ResolveRequest, String> fingerprints = new HashMap<>();
  private long clearedNanos = System.nanoTime();

  SnapshotWatch(MetaServiceBlockingStub meta) {
    this.stub = meta;
    this.meta = new MetaServiceCalls(meta);
  }

  MetaServiceBlockingStub stub() {
    return stub;
  }

  /** Begins a round of checks, whose fingerprints include all changes until now. */
  void beginRound() {
    checkedTenants.clear();
    if (System.nanoTime() - clearedNanos >= FALLBACK_INTERVAL.toNanos()) {
      clearedNanos = System.nanoTime();
      fingerprints.clear();
    }
  }

  /**
   * Returns a fingerprint of the current snapshots of a plan's trigger tables, skipping tables
   * without a snapshot. It changes whenever one of the tables does.
   */
  String fingerprint(SchedulePlan plan) {
    ResolveRequest.Builder request =
        ResolveRequest.newBuilder()
            .setTenant(plan.key().tenant())
            .setPrincipal(Ids.name(plan.authorId()));
    plan.after().forEach(table -> request.addNames(name(table)));
    forgetChanged(plan.key().tenant());
    return fingerprints.computeIfAbsent(request.build(), this::load);
  }

  private void forgetChanged(String tenant) {
    if (checkedTenants.contains(tenant)) {
      return;
    }
    MetaChanges changes =
        cursors
            .computeIfAbsent(tenant, unused -> new ChangeCursor(stub, tenant))
            .next(Duration.ZERO);
    if (!changes.isEmpty()) {
      fingerprints
          .keySet()
          .removeIf(
              request -> request.getTenant().equals(tenant) && changes.affects(inputsOf(request)));
    }
    checkedTenants.add(tenant);
  }

  private static Set<ChangedObject> inputsOf(ResolveRequest request) {
    Set<ChangedObject> inputs = new HashSet<>(Set.of(MetaChanges.RESOLUTION));
    request.getNamesList().forEach(name -> inputs.add(MetaChanges.relation(name.getName())));
    return inputs;
  }

  private String load(ResolveRequest request) {
    return meta.call(service -> service.resolve(request)).getRelationsList().stream()
        .filter(Relation::hasSnapshotId)
        .map(relation -> relation.getUuid() + "@" + relation.getSnapshotId())
        .collect(Collectors.joining(" "));
  }

  private static TableName name(String table) {
    List<String> levels = Arrays.asList(table.split("\\."));
    List<String> namespace = levels.subList(0, levels.size() - 1);
    return TableName.newBuilder()
        .addAllNamespace(namespace.isEmpty() ? List.of(DEFAULT_NAMESPACE) : namespace)
        .setName(levels.getLast())
        .build();
  }

  /**
   * Loads the current snapshot IDs of tables, as a plan's author, skipping those that have none.
   */
  List<Long> loadSnapshots(SchedulePlan plan, List<String> tables) {
    ResolveRequest request =
        ResolveRequest.newBuilder()
            .setTenant(plan.key().tenant())
            .setPrincipal(Ids.name(plan.authorId()))
            .addAllNames(tables.stream().map(SnapshotWatch::name).toList())
            .build();
    return meta.call(service -> service.resolve(request)).getRelationsList().stream()
        .filter(Relation::hasSnapshotId)
        .map(Relation::getSnapshotId)
        .toList();
  }
}
