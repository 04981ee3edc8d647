package dev.weir.engine.analyzer.command;

import java.util.List;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a command that can refer to tables other than its target.
 *
 * @param from the items of a FROM clause
 * @param expressions queries and expressions
 * @param tables the tables that are named outside any query
 * @param returned the select list of a RETURNING clause
 */
public record Sources(
    DataCommand.@Nullable With with,
    @Nullable SqlSlice from,
    List<SqlSlice> expressions,
    List<TableIdentifier> tables,
    @Nullable SqlSlice returned) {
  public static final Sources NONE = new Sources(null, null, List.of(), List.of());

  Sources(
      DataCommand.@Nullable With with,
      @Nullable SqlSlice from,
      List<SqlSlice> expressions,
      List<TableIdentifier> tables) {
    this(with, from, expressions, tables, null);
  }

  static Sources of(SqlSlice query) {
    return of(null, null, Stream.of(query));
  }

  static Sources of(
      DataCommand.@Nullable With with, @Nullable SqlSlice from, Stream<SqlSlice> expressions) {
    return new Sources(with, from, expressions.toList(), List.of());
  }

  static Stream<SqlSlice> slices(List<DataCommand.Assignment> set, @Nullable SqlSlice where) {
    return Stream.concat(set.stream().map(DataCommand.Assignment::value), Stream.ofNullable(where));
  }

  static Stream<SqlSlice> slices(MergeClause clause) {
    return switch (clause.action()) {
      case MergeClause.Update update -> slices(update.assignments(), clause.condition());
      case MergeClause.Insert insert ->
          Stream.concat(insert.values().stream(), Stream.ofNullable(clause.condition()));
      default -> Stream.ofNullable(clause.condition());
    };
  }

  /** Returns false only if there certainly is no query other than VALUES. */
  public boolean mayQueryTables() {
    return with != null
        || from != null
        || (returned != null && returned.mayReadTables())
        || expressions.stream().anyMatch(SqlSlice::mayReadTables);
  }
}
