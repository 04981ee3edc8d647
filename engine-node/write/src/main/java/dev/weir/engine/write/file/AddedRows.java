package dev.weir.engine.write.file;

import dev.weir.engine.analyzer.metadata.StoredConstraints;
import dev.weir.engine.write.source.DuplicateKey;
import dev.weir.engine.write.table.RowConflictException;
import dev.weir.sql.TableConstraint;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.iceberg.Snapshot;

/**
 * The rows that a commit adds, and the constraints that they are known to satisfy. A repeated check
 * covers only the constraints and files that concurrent commits have added. Not thread-safe.
 */
final class AddedRows {
  private final WriteScope scope;
  private final List<LiveFile> files;
  private final Set<TableConstraint> satisfied = new HashSet<>();

  /** For each unique constraint, the stored files with which the rows have been compared. */
  private final Map<TableConstraint, TableVersion> compared = new HashMap<>();

  AddedRows(WriteScope scope, List<LiveFile> files) {
    this.scope = scope;
    this.files = files;
  }

  FileChanges toChanges() {
    return new FileChanges(
        files.stream().map(LiveFile::file).toList(),
        files.stream().flatMap(file -> file.deletes().stream()).toList(),
        List.of(),
        List.of());
  }

  /**
   * Checks the table's current constraints, as of the version of {@code pending}.
   *
   * @throws WeirException CHECK_VIOLATION or UNIQUE_VIOLATION
   * @throws RowConflictException if the statement can avoid a violation by running again
   */
  void verify(PendingRows pending) throws InterruptedException {
    if (files.isEmpty()) {
      return;
    }
    for (TableConstraint constraint :
        StoredConstraints.listEnforced(scope.table().schema(), scope.table().properties())) {
      ConstraintCheck check = new ConstraintCheck(scope, constraint);
      if (satisfied.add(constraint)) {
        check.require(files);
      }
      if (constraint.kind().isUnique()) {
        compare(check, pending);
      }
    }
  }

  private void compare(ConstraintCheck check, PendingRows pending) throws InterruptedException {
    Snapshot snapshot = pending.version().snapshot();
    TableVersion before = compared.get(check.constraint());
    if (before != null && before.isOf(snapshot)) {
      return;
    }
    TableVersion now = scope.version(snapshot, KeyRange.ofStored(files, check.columns()));
    List<LiveFile> stored = before == null ? now.all() : now.changedSince(before);
    Optional<DuplicateKey> found =
        stored.isEmpty()
            ? Optional.empty()
            : check.findCollision(check.stageValues(files), stored, pending.removed());
    if (found.isPresent()) {
      throw before != null && pending.onNewKey() == PendingRows.OnNewKey.CONFLICT
          ? new RowConflictException("added a row with the same unique values")
          : check.violation(found.get());
    }
    compared.put(check.constraint(), now);
  }
}
