package dev.weir.operator.compute;

import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.ComputeClusterSpec;
import dev.weir.crds.pod.PodTemplate;
import dev.weir.crds.validation.ContentRules;
import dev.weir.crds.validation.PodRules;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.ObjectNames;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.warehouse.desired.StorageSettings;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the reasons why the operator cannot run a Trino cluster. Has no side effects. */
public final class TrinoProblems {
  /** The longest name that leaves room for the suffix of the workers' StatefulSet. */
  private static final int NAME_LENGTH_MAX =
      ObjectNames.STATEFUL_SET_MAX - WarehouseNames.TRINO_WORKER.length() - 1;

  private TrinoProblems() {}

  /** Returns the warnings about settings that are accepted but unsafe. */
  public static List<String> warnings(ComputeClusterSpec spec) {
    return spec.runsTrino() && TrinoSizing.spillBytes(spec) > 0
        ? List.of(
            "spec.limits.spill turns on spilling, with which Trino 476 can return wrong GROUP BY"
                + " results; remove the field, and add workers or memory instead")
        : List.of();
  }

  /**
   * Validates a cluster whose pod settings are valid.
   *
   * @param warehouse null if it does not exist
   */
  static List<Problem> find(ComputeCluster cluster, @Nullable Warehouse warehouse) {
    ComputeClusterSpec spec = cluster.getSpec();
    List<Problem> problems = new ArrayList<>(ContentRules.check(cluster));
    if (!spec.runsTrino() || !problems.isEmpty()) {
      return problems;
    }
    String name = cluster.getMetadata().getName();
    if (name.length() > NAME_LENGTH_MAX || !name.matches("[a-z][-a-z0-9]*")) {
      problems.add(
          Problem.of(
              "metadata.name",
              "the Services of a Trino cluster are named after it",
              "start with a letter, and use at most %d characters and no dots"
                  .formatted(NAME_LENGTH_MAX)));
    }
    if (spec.trinoOrDefault().url() != null) {
      problems.add(
          Problem.of(
              "spec.trino.url",
              "applies only in standalone mode; on Kubernetes the operator runs Trino",
              "remove the field"));
    }
    if (warehouse != null && StorageSettings.of(warehouse).bucket().azure() != null) {
      problems.add(
          Problem.of(
              "spec.engine",
              "Trino clusters cannot read a Warehouse in Azure Blob Storage",
              "use a cluster with the default engine, or a Warehouse with S3 storage"));
    }
    PodTemplate shared = warehouse == null ? null : warehouse.getSpec().podTemplate();
    checkMemory(spec, PodRules.checkShared(shared).isEmpty() ? shared : null, problems);
    checkDisk(spec, problems);
    return problems;
  }

  private static void checkMemory(
      ComputeClusterSpec spec, @Nullable PodTemplate shared, List<Problem> problems) {
    TrinoSizing worker = TrinoSizing.ofWorker(spec, shared);
    String perQuery = spec.limits().memory();
    if (worker.memoryBytes() < TrinoSizing.MEMORY_BYTES_MIN) {
      problems.add(tooSmall("spec.node.resources.limits.memory", TrinoSizing.MEMORY_BYTES_MIN));
    } else if (perQuery != null
        && TrinoSizing.amount(new Quantity(perQuery)) > worker.queryBytesMax()) {
      problems.add(
          Problem.of(
              "spec.limits.memory",
              "a worker of this size gives a query at most %dMi"
                  .formatted(worker.queryBytesMax() / TrinoSizing.MIB),
              "lower the limit, or raise spec.node.resources.limits.memory"));
    }
    if (spec.trinoOrDefault().coordinatorResources() != null
        && TrinoSizing.ofCoordinator(spec, shared).memoryBytes() < TrinoSizing.MEMORY_BYTES_MIN) {
      problems.add(
          tooSmall("spec.trino.coordinatorResources.limits.memory", TrinoSizing.MEMORY_BYTES_MIN));
    }
  }

  private static void checkDisk(ComputeClusterSpec spec, List<Problem> problems) {
    long disk = TrinoSizing.diskBytes(spec);
    if (disk < TrinoSizing.DISK_BYTES_MIN) {
      problems.add(tooSmall("spec.cache.size", TrinoSizing.DISK_BYTES_MIN));
    } else if (TrinoSizing.spillBytes(spec) > disk * TrinoSizing.SPILL_PERCENT_MAX / 100) {
      problems.add(
          Problem.of(
              "spec.limits.spill",
              "is more than %d%% of the disk that a worker spills to"
                  .formatted(TrinoSizing.SPILL_PERCENT_MAX),
              "lower the limit, or raise spec.cache.size"));
    }
  }

  private static Problem tooSmall(String path, long bytesMin) {
    return Problem.of(
        path, "is too small for Trino", "use at least %dMi".formatted(bytesMin / TrinoSizing.MIB));
  }
}
