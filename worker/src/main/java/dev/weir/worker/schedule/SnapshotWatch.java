package dev.weir.worker.schedule;

import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.contracts.query.Ids;
import io.grpc.StatusRuntimeException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Reads the current snapshots of trigger tables. Thread-safe. */
final class SnapshotWatch {
  private static final String DEFAULT_NAMESPACE = "default";

  private final MetaServiceBlockingStub meta;

  SnapshotWatch(MetaServiceBlockingStub meta) {
    this.meta = meta;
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
    try {
      return meta.resolve(request.build()).getRelationsList().stream()
          .filter(Relation::hasSnapshotId)
          .map(relation -> relation.getUuid() + "@" + relation.getSnapshotId())
          .collect(Collectors.joining(" "));
    } catch (StatusRuntimeException e) {
      throw MetaErrors.fromStatus(e);
    }
  }

  private static TableName name(String table) {
    List<String> levels = Arrays.asList(table.split("\\."));
    List<String> namespace = levels.subList(0, levels.size() - 1);
    return TableName.newBuilder()
        .addAllNamespace(namespace.isEmpty() ? List.of(DEFAULT_NAMESPACE) : namespace)
        .setName(levels.getLast())
        .build();
  }
}
