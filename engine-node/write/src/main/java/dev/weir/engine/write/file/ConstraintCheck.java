package dev.weir.engine.write.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.execution.scan.FileRows;
import dev.weir.engine.write.source.DuplicateKey;
import dev.weir.engine.write.source.HiddenValues;
import dev.weir.engine.write.table.DefaultExpressions;
import dev.weir.sql.SqlText;
import dev.weir.sql.TableConstraint;
import dev.weir.sql.TranslatedSql;
import dev.weir.types.ColumnTypes;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Types.NestedField;
import org.duckdb.DuckDBConnection;

/**
 * Checks stored rows against one CHECK or UNIQUE constraint, regardless of the caller's policy.
 * Immutable.
 */
public record ConstraintCheck(WriteScope scope, TableConstraint constraint) {
  /** Maximum length of a value in an error message. */
  private static final int VALUE_LENGTH_MAX = 200;

  /**
   * Checks the rows of files, without comparing them with other rows.
   *
   * @throws WeirException CHECK_VIOLATION or UNIQUE_VIOLATION
   */
  public void require(List<LiveFile> files) throws InterruptedException {
    Optional<DuplicateKey> found = findViolation(files);
    if (found.isPresent()) {
      throw violation(found.get());
    }
  }

  /** Returns the values of a row in the files that violates the constraint, if any. */
  public Optional<DuplicateKey> findViolation(List<LiveFile> files) throws InterruptedException {
    boolean unique = constraint.kind().isUnique();
    if (files.stream().mapToLong(file -> file.file().recordCount()).sum() < (unique ? 2 : 1)) {
      return Optional.empty();
    }
    ColumnTypes types = ColumnTypes.of(scope.table());
    String clauses =
        unique
            ? " WHERE %s GROUP BY %s HAVING count(*) > 1".formatted(hasValues(), names())
            : " WHERE NOT CAST(%s AS BOOLEAN)"
                .formatted(DefaultExpressions.condition(columns(), types, constraint.condition()));
    return scope.read(
        files,
        columns(),
        (connection, rows) ->
            first(connection, types.decodeRows(columns(), rows.relation()) + clauses));
  }

  /**
   * Returns a relation with the unique values in the files, which stays readable without a lease on
   * them.
   */
  String stageValues(List<LiveFile> files) throws InterruptedException {
    Path values =
        scope.read(
            files,
            columns(),
            (connection, rows) ->
                scope.stage(connection, "SELECT " + names() + " FROM " + rows.relation()));
    return StoredFiles.writtenRelation(List.of(values));
  }

  /**
   * Returns one of the {@link #stageValues staged values} that the remaining rows of the files also
   * have.
   */
  Optional<DuplicateKey> findCollision(String values, List<LiveFile> files, RowPositions removed)
      throws InterruptedException {
    return scope.read(
        files,
        columns(),
        (connection, rows) -> {
          String equal =
              "SELECT f.* FROM %s AS f SEMI JOIN %s AS k USING (%s)"
                  .formatted(rows.withDeletedRows(), values, names());
          return first(
              connection,
              "%s ANTI JOIN %s AS weir_removed USING (%s, %s)"
                  .formatted(
                      rows.live(equal),
                      removed.relation(),
                      RowPositions.LOCATION,
                      FileRows.POSITION));
        });
  }

  List<NestedField> columns() {
    return constraint.columns().stream()
        .map(name -> scope.table().schema().asStruct().field(name).asOptional())
        .toList();
  }

  WeirException violation(DuplicateKey row) {
    return constraint.kind().isUnique()
        ? new WeirException(
            ErrorCode.UNIQUE_VIOLATION,
            "two rows with " + row + " violate the unique constraint " + constraint.name(),
            "Nothing was changed. Remove the duplicate row, or change its values.",
            new DuplicateKey.Found(row))
        : new WeirException(
            ErrorCode.CHECK_VIOLATION,
            "a row with " + row + " violates the check constraint " + constraint.name(),
            "Nothing was changed. Every row must satisfy "
                + TranslatedSql.written(constraint.condition())
                + ".",
            new DuplicateKey.Found(row));
  }

  private Optional<DuplicateKey> first(DuckDBConnection connection, String from)
      throws SQLException, InterruptedException {
    try {
      return KeyCheck.first(
          scope.run(),
          connection,
          "SELECT left(CAST(COLUMNS(*) AS VARCHAR), %s) FROM (SELECT %s FROM %s LIMIT 1)"
              .formatted(VALUE_LENGTH_MAX, names(), from),
          constraint.columns());
    } catch (SQLException failure) {
      if (HiddenValues.mayBeQuotedBy(failure)) {
        WeirException plain = DuckErrors.plain(failure);
        throw new WeirException(
            plain.code(),
            String.valueOf(plain.getMessage()),
            plain.hint(),
            new HiddenValues.ConditionFailure(constraint.columns(), failure));
      }
      throw failure;
    }
  }

  private String hasValues() {
    return constraint.columns().stream()
        .map(name -> SqlText.name(name) + " IS NOT NULL")
        .collect(Collectors.joining(" AND "));
  }

  private String names() {
    return SqlText.names(constraint.columns());
  }
}
