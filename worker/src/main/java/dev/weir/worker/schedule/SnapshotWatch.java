package dev.weir.worker.schedule;

import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.contracts.query.Ids;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Reads the current snapshots of trigger tables. Thread-safe. */
final class SnapshotWatch {
  private static final String DEFAULT_NAMESPACE = "default";

  private final MetaServiceCalls meta;

  SnapshotWatch(MetaServiceBlockingStub meta) {
    this.meta = new MetaServiceCalls(meta);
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
    return meta.call(stub -> stub.resolve(request.build())).getRelationsList().stream()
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
