package dev.weir.operator.warehouse;

import dev.weir.apply.backup.AttemptHistory;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.crds.attempt.AttemptFailure;
import dev.weir.crds.attempt.BackupSummary;
import dev.weir.crds.warehouse.Restore;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.warehouse.desired.BackupPods;
import java.util.Optional;

/** The rules of {@code spec.restore} that depend on the status. Performs no I/O. */
public final class RestoreRules {
  static final String SOURCE = "spec.restore.source";

  private RestoreRules() {}

  /** Returns whether the Warehouse names a backup that has not been restored yet. */
  public static boolean isPending(Warehouse warehouse) {
    return warehouse.getSpec().restore() != null
        && AttemptHistory.of(warehouse).lastSuccess() == null;
  }

  static Optional<String> problem(Warehouse warehouse) {
    Restore restore = warehouse.getSpec().restore();
    AttemptHistory history = AttemptHistory.of(warehouse);
    BackupSummary restored = history.lastSuccess();
    if (restore == null) {
      return restored == null && history.lastAttempt() != null && !foundExistingData(history)
          ? Optional.of(
              "spec.restore: cannot be removed before the restore has succeeded, because the"
                  + " warehouse would serve incomplete data; correct it, or create another Warehouse")
          : Optional.empty();
    }
    if (restored == null) {
      return BackupPods.conflicts(SOURCE, restore.source(), warehouse).stream()
          .reduce((one, other) -> one + "\n" + other);
    }
    boolean otherId =
        restore.backupId() != null
            && restored.id() != null
            && !restore.backupId().equals(restored.id());
    return otherId || !restore.source().url().equals(restored.location())
        ? Optional.of(
            "spec.restore: a Warehouse is restored only once, and this one has been restored from %s;"
                    .formatted(restored.describe())
                + " revert or remove the field, or create another Warehouse")
        : Optional.empty();
  }

  /** Returns whether the restore was refused, before changing anything, because data exists. */
  static boolean foundExistingData(AttemptHistory history) {
    AttemptFailure failure = history.lastFailure();
    return history.running().isEmpty()
        && failure != null
        && failure.code().equals(ErrorCode.ALREADY_EXISTS.name());
  }
}
