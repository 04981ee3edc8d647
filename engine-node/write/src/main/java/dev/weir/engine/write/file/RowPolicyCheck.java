package dev.weir.engine.write.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.WritePolicies;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.execution.statement.PolicyTime;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.write.source.DuplicateKey;
import dev.weir.engine.write.source.HiddenValues;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.ColumnReferences;
import dev.weir.sql.PolicySubqueries;
import dev.weir.sql.SqlText;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.catalog.TableIdentifier;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Checks written rows against the caller's policy. A caller with a row filter may write only rows
 * that pass it, and may not replace rows that could be hidden.
 *
 * @param table the target table
 * @param filter a SQL predicate over its columns; empty if the caller can see all rows, or if it
 *     has subqueries
 * @param masked the names of the columns that are masked for the caller
 * @param validator throws PERMISSION_DENIED if the filter cannot be applied to the table's columns
 * @param subqueries opens the session of a filter with subqueries; otherwise null
 */
public record RowPolicyCheck(
    TableIdentifier table,
    String filter,
    Set<String> masked,
    Consumer<TableLayout> validator,
    @Nullable Function<QueryContext, SqlSession> subqueries) {
  /** Returns the check for a caller without a row filter or mask. */
  public static RowPolicyCheck unrestricted(TableIdentifier table) {
    return new RowPolicyCheck(table, "", Set.of(), layout -> {}, null);
  }

  /** Returns the check of inserted rows. */
  public static RowPolicyCheck of(Relation relation, SessionOpener sessions) {
    return of(relation, Set.of(Privilege.INSERT), sessions);
  }

  /**
   * Returns the check of a statement that uses these privileges.
   *
   * @throws WeirException PERMISSION_DENIED if their row filters are invalid or differ
   */
  public static RowPolicyCheck of(
      Relation relation, Collection<Privilege> privileges, SessionOpener sessions) {
    TableIdentifier table = TableAccess.identifier(relation);
    Policy filters =
        WritePolicies.common(relation, privileges).toBuilder().clearColumnMasks().build();
    boolean nested = filters.getRowFiltersList().stream().anyMatch(PolicySubqueries::occurIn);
    return new RowPolicyCheck(
        table,
        nested ? "" : sessions.rowFilter(table, filters),
        relation.getPolicy().getColumnMasksMap().keySet(),
        layout -> sessions.requireApplicable(table, filters, layout.schema(), layout.types()),
        nested ? context -> sessions.openRowFilter(context, table, filters) : null);
  }

  boolean isMasked(String column) {
    return masked.stream()
        .map(ColumnReferences::fold)
        .anyMatch(ColumnReferences.fold(column)::equals);
  }

  /**
   * Rejects replacing rows if the caller has a row filter or column mask on the table, because the
   * replaced rows could be hidden or contain masked values.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public static void requireUnrestricted(Relation relation) {
    boolean filtered = relation.getPolicy().getRowFiltersCount() > 0;
    if (filtered || relation.getPolicy().getColumnMasksCount() > 0) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          (filtered ? "a row filter hides rows of " : "a column mask hides values of ")
              + TableAccess.identifier(relation)
              + " from you, so you cannot replace its rows",
          "INSERT rows with new keys, or UPDATE the rows that you can see.");
    }
    requireAllRows(relation, Privilege.INSERT, Privilege.UPDATE);
  }

  /**
   * Rejects an operation that cannot apply the row filters with which privileges were granted.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  public static void requireAllRows(Relation relation, Privilege... privileges) {
    for (Privilege privilege : privileges) {
      if (WritePolicies.narrows(relation.getPolicy(), privilege)) {
        throw new WeirException(
            ErrorCode.PERMISSION_DENIED,
            "your %s privilege on %s has a row filter, and this operation could change other rows"
                .formatted(privilege, TableAccess.identifier(relation)),
            "Use INSERT, UPDATE, DELETE or MERGE, which apply the filter, or ask an administrator.");
      }
    }
  }

  /**
   * Checks that all written rows pass the row filter.
   *
   * @param predicate the row filter as SQL for the connection
   * @param key the columns that identify a row in the error message
   * @throws WeirException PERMISSION_DENIED if a row does not pass
   */
  void require(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      String predicate,
      List<WrittenFile> files,
      TableLayout layout,
      List<String> key)
      throws SQLException, InterruptedException {
    if (files.isEmpty()) {
      return;
    }
    validator.accept(layout);
    String paths =
        files.stream()
            .map(file -> SqlText.string(file.path().toString()))
            .collect(Collectors.joining(", "));
    String rows =
        layout.types().decodeRows(layout.schema().columns(), "read_parquet([" + paths + "])");
    if (subqueries != null) {
      run.execute(connection, "DESCRIBE " + PolicySubqueries.scopeCheck(predicate, rows));
      rows = "(SELECT * FROM " + rows + ") AS " + PolicySubqueries.ROW;
    }
    // Only a filter with subqueries has a session of its own, outside the transaction.
    String condition =
        subqueries == null
            ? PolicyTime.rewrite(
                predicate, name -> layout.schema().caseInsensitiveFindField(name) != null)
            : predicate;
    KeyCheck.first(
            run,
            connection,
            "SELECT "
                + SqlText.names(key)
                + " FROM "
                + rows
                + " WHERE NOT coalesce(("
                + condition
                + "\n), false) LIMIT 1",
            key)
        .ifPresent(
            row -> {
              throw new WeirException(
                  ErrorCode.PERMISSION_DENIED,
                  "the row with " + row + " would be hidden by your role's row filter on " + table,
                  "Nothing was written. Write only rows that pass your role's row filter.",
                  new DuplicateKey.Found(row));
            });
  }

  /**
   * Like {@link #require}, for a filter with subqueries. They read their tables as of the start of
   * the statement.
   */
  void requireWithSubqueries(
      CancellableSqlRunner run,
      QueryContext context,
      List<WrittenFile> files,
      TableLayout layout,
      List<String> key)
      throws InterruptedException {
    try (SqlSession session = Objects.requireNonNull(subqueries).apply(context)) {
      require(
          run,
          session.connection(),
          session.sql().substring("SELECT ".length()),
          files,
          layout,
          key);
    } catch (SQLException e) {
      WeirException failure = HiddenValues.translate(e);
      throw failure.code() != ErrorCode.COLUMN_NOT_FOUND
          ? failure
          : new WeirException(
              ErrorCode.PERMISSION_DENIED,
              "your row filter on " + table + " uses an unknown column",
              "Nothing was written. Ask an administrator to check the role.",
              e);
    }
  }
}
