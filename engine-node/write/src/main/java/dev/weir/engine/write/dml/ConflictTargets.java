package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.metadata.StoredConstraints;
import dev.weir.engine.write.file.RowReplacement;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.TableConstraint;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Types;

/**
 * The sets of columns by which an ON CONFLICT clause finds existing rows. Immutable.
 *
 * @param keys one set for DO UPDATE; at least one for DO NOTHING
 * @param replacesByKey whether the resulting rows can replace the rows with their primary key
 */
record ConflictTargets(List<List<String>> keys, boolean replacesByKey) {
  /**
   * Resolves the clause of a statement.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED if its columns are not unique
   */
  static ConflictTargets of(DataCommand.Insert insert, Table table) {
    TableLayout layout = TableLayout.of(table);
    DataCommand.Conflict conflict = Objects.requireNonNull(insert.conflict());
    List<List<String>> all =
        Stream.concat(
                Stream.of(layout.keyColumns()).filter(key -> !key.isEmpty()),
                StoredConstraints.list(table).stream()
                    .filter(each -> each.kind().isUnique())
                    .map(TableConstraint::columns))
            .toList();
    if (all.isEmpty()) {
      RowReplacement.requireKey(layout);
    }
    Set<String> named =
        conflict.key().stream()
            .map(column -> layout.column(column).name())
            .collect(Collectors.toSet());
    List<List<String>> keys =
        named.isEmpty()
            ? all
            : all.stream().filter(key -> Set.copyOf(key).equals(named)).limit(1).toList();
    if (keys.isEmpty() || (keys.size() > 1 && !conflict.assignments().isEmpty())) {
      throw UpsertStatement.unsupported(
          insert,
          conflict.offset(),
          "the ON CONFLICT target must be the primary key or a UNIQUE constraint",
          "Write ON CONFLICT (" + String.join(", ", all.getFirst()) + ").");
    }
    InsertRows rows = new InsertRows(insert, layout);
    List<Types.NestedField> generated =
        layout.numberedColumns().stream().filter(rows::usesDefault).toList();
    generated.forEach(field -> requireUnread(insert, conflict, field.name()));
    return new ConflictTargets(
        keys, generated.isEmpty() && keys.equals(List.of(layout.keyColumns())));
  }

  /** A value is generated only for a row that is inserted, so a conflicting row has none. */
  private static void requireUnread(
      DataCommand.Insert insert, DataCommand.Conflict conflict, String column) {
    if (Stream.concat(
            conflict.assignments().stream().map(DataCommand.Assignment::value),
            Stream.ofNullable(conflict.where()))
        .map(SqlSlice::tokens)
        .anyMatch(
            tokens ->
                IntStream.range(0, tokens.size())
                    .anyMatch(
                        i ->
                            tokens.get(i).isNamed("excluded")
                                && tokens.at(i + 2).isNamed(column)))) {
      throw UpsertStatement.unsupported(
          insert,
          conflict.offset(),
          "ON CONFLICT cannot read the generated value excluded." + column,
          "Give the column a value, or do not refer to it.");
    }
  }

  /**
   * Returns the set by which the statement's own rows are compared: the first that it gives values
   * for.
   */
  List<String> first(List<String> given) {
    return keys.stream().filter(given::containsAll).findFirst().orElse(keys.getFirst());
  }

  /** Checks that several executions can run as one statement. */
  void requireBatchable() {
    if (!replacesByKey) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "this upsert cannot run for a batch of parameter rows",
          "Run it once for each row.");
    }
  }
}
