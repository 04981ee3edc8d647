package dev.weir.engine.write.apply;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.engine.analyzer.metadata.StoredConstraints;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.StoredRows;
import dev.weir.engine.write.segment.Operation;
import dev.weir.engine.write.table.DefaultExpressions;
import dev.weir.sql.SqlText;
import dev.weir.sql.TableConstraint;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Rejects the changes that may violate a CHECK or UNIQUE constraint that was added after they were
 * accepted. The remaining changes satisfy the constraints whichever of them wins, so a unique value
 * counts as taken even if the set frees it.
 */
record LateConstraints(ApplyScope scope, ChangeTable changes) {
  private static final String WRITES =
      "weir_op IN (%s, %s)".formatted(Operation.UPSERT.code(), Operation.UPDATE.code());

  void rejectViolations() throws SQLException, IOException, InterruptedException {
    Table table = scope.write().table();
    List<TableConstraint> all = StoredConstraints.listEnforced(table.schema(), table.properties());
    for (TableConstraint constraint : all) {
      reject(
          constraint,
          "list_has_any(weir_unchanged, %1$s) AND NOT list_has_all(weir_unchanged, %1$s)"
              .formatted(fieldIds(constraint)),
          "sets only some columns of");
      if (!constraint.kind().isUnique()) {
        rejectFailing(constraint);
      }
    }
    for (TableConstraint constraint : all) {
      if (constraint.kind().isUnique()) {
        rejectStored(constraint, table);
        rejectDuplicates(constraint, candidates(constraint), "o.weir_seq < c.weir_seq");
      }
    }
  }

  private void rejectFailing(TableConstraint check) throws SQLException, InterruptedException {
    List<NestedField> columns = columns(check.columns());
    reject(
        check,
        "weir_seq IN (SELECT weir_seq FROM %s WHERE TRY(CAST(%s AS BOOLEAN) IS NOT FALSE) IS NOT TRUE)"
            .formatted(
                scope.layout().types().decodeRows(columns, candidates(check)),
                DefaultExpressions.condition(columns, scope.layout().types(), check.condition())),
        "violates");
  }

  private void rejectStored(TableConstraint unique, Table table)
      throws SQLException, IOException, InterruptedException {
    List<LiveFile> files =
        scope.write().version(table.currentSnapshot(), Expressions.alwaysTrue()).all();
    if (files.isEmpty() || changes.truncates()) {
      return;
    }
    List<String> read =
        Stream.concat(scope.layout().keyColumns().stream(), unique.columns().stream())
            .distinct()
            .toList();
    try (StoredRows rows = scope.write().open(files, columns(read))) {
      rejectDuplicates(unique, "(SELECT * FROM " + rows.relation() + ")", "true");
    }
  }

  /** Rejects each change {@code c} whose values belong to a row {@code o} with another key. */
  private void rejectDuplicates(TableConstraint unique, String others, String condition)
      throws SQLException, InterruptedException {
    List<String> key = scope.layout().keyColumns();
    reject(
        unique,
        "weir_seq IN (SELECT c.weir_seq FROM %s AS c JOIN %s AS o ON %s WHERE %s AND NOT (%s))"
            .formatted(
                candidates(unique),
                others,
                equal(unique.columns()),
                condition,
                key.isEmpty() ? "false" : equal(key)),
        "repeats another row's values of");
  }

  /** Returns a relation with the pending changes that set all columns of the constraint. */
  private String candidates(TableConstraint constraint) {
    return "(SELECT * FROM %s WHERE %s AND list_has_any(weir_unchanged, %s) IS NOT TRUE)"
        .formatted(changes.pending(), WRITES, fieldIds(constraint));
  }

  private void reject(TableConstraint constraint, String condition, String problem)
      throws SQLException, InterruptedException {
    changes.reject(
        WRITES + " AND " + condition,
        constraint.kind().isUnique() ? ErrorCode.UNIQUE_VIOLATION : ErrorCode.CHECK_VIOLATION,
        "the row %s the constraint %s, which was added after the row was accepted"
            .formatted(problem, constraint.name()));
  }

  private String fieldIds(TableConstraint constraint) {
    return columns(constraint.columns()).stream().map(NestedField::fieldId).toList()
        + "::INTEGER[]";
  }

  private List<NestedField> columns(List<String> names) {
    return names.stream().map(scope.layout()::column).toList();
  }

  private static String equal(List<String> columns) {
    return columns.stream()
        .map(name -> "c.%1$s = o.%1$s".formatted(SqlText.name(name)))
        .collect(Collectors.joining(" AND "));
  }
}
