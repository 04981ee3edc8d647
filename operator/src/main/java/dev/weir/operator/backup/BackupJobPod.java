package dev.weir.operator.backup;

import dev.weir.contracts.backup.BackupEnvironment;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.backup.BackupSpec;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.pod.ComponentPodBuilder;
import dev.weir.operator.warehouse.desired.BackupPods;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Objects;

/** Builds the pod that takes a backup. Has no side effects. */
final class BackupJobPod {
  private BackupJobPod() {}

  static Labels labels(Backup backup) {
    return new Labels(
        backup.getKind(), backup.getMetadata().getName(), backup.getSpec().warehouseRef().name());
  }

  static PodTemplateSpec of(Backup backup, Warehouse warehouse, OperatorConfig config) {
    BackupSpec spec = backup.getSpec();
    ComponentPodBuilder pod =
        BackupPods.of(WarehouseNames.BACKUP, warehouse, config, spec.destination(), spec.pod())
            .podTemplate(spec.podTemplate())
            .environment(BackupEnvironment.OWNER, backup.getMetadata().getUid())
            .environment(BackupEnvironment.SOURCE, BackupPods.identity(warehouse))
            .environment(BackupEnvironment.KEEP, Objects.toString(spec.keep(), null))
            .environment(
                BackupEnvironment.KEEP_FOR,
                spec.retentionPeriod().map(period -> period.toHours() + "h").orElse(null));
    return BackupPods.template(pod, labels(backup).of(WarehouseNames.BACKUP));
  }
}
