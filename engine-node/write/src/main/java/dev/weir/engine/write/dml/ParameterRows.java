package dev.weir.engine.write.dml;

import dev.weir.engine.analyzer.check.ComparedValues;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.DataCommand.Assignment;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.ValuesList;
import dev.weir.sql.SqlText;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The parameter rows of a batch execution, stored in a Parquet file. They are joined into the
 * statement's query as a relation, so the whole batch is one query and one commit. Immutable.
 *
 * @param file a file that the session may read
 * @param types the column types, in parameter order
 */
public record ParameterRows(Path file, List<String> types) {
  // These names must not collide with table columns, because statements use unqualified column
  // names.
  private static final String NAME = ComparedValues.BATCH;
  private static final String COLUMN = "weir_parameter_";
  private static final String ROW = "weir_parameter_row";

  /** The SQL name of the column that numbers the parameter rows of a batch, starting at zero. */
  public static final String NUMBER = NAME + "." + ROW;

  /**
   * Returns whether a batch can run as one statement over all parameter rows, with the same effect
   * as running it row by row. This requires that the statement does not read data that it writes
   * for an earlier row.
   */
  public static boolean supports(Command command) {
    return switch (command) {
      case DataCommand.Insert insert ->
          insert.conflict() == null
              && insert.with() == null
              && ValuesList.singleRow(insert.query()) != null
              && !insert.query().mayReadTables();
      case DataCommand.Delete delete ->
          delete.with() == null
              && delete.using() == null
              && delete.where() != null
              && !delete.where().mayReadTables();
      case DataCommand.Update update ->
          update.with() == null
              && update.from() == null
              && update.where() != null
              && readsNoAssignedColumn(update.assignments(), update.where());
      default -> false;
    };
  }

  private static boolean readsNoAssignedColumn(List<Assignment> assignments, SqlSlice where) {
    Set<String> assigned = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    assignments.forEach(each -> assigned.add(each.column()));
    List<SqlSlice> read =
        Stream.concat(Stream.of(where), assignments.stream().map(Assignment::value)).toList();
    return read.stream().noneMatch(SqlSlice::mayReadTables)
        && read.stream()
            .flatMap(slice -> slice.tokens().stream())
            .noneMatch(token -> token.isName() && assigned.contains(token.value()));
  }

  /** Returns the column for a zero-based parameter index. */
  static String column(int parameter) {
    return NAME + "." + COLUMN + parameter;
  }

  /** Returns a placeholder relation with the same columns, used to validate the query. */
  public String placeholder() {
    return "(SELECT "
        + IntStream.range(0, types.size())
            .mapToObj(i -> "CAST(NULL AS " + types.get(i) + ") AS " + COLUMN + i + ", ")
            .collect(Collectors.joining())
        + "0::BIGINT AS "
        + ROW
        + ") AS "
        + NAME;
  }

  /** Replaces {@link #placeholder} in a validated query with the actual rows. */
  String substitute(String sql) {
    if (!sql.contains(placeholder())) {
      // The statement would otherwise run once, with NULL for every parameter.
      throw new IllegalStateException("the query has lost the placeholder of its parameter rows");
    }
    String names =
        IntStream.range(0, types.size())
            .mapToObj(i -> COLUMN + i)
            .collect(Collectors.joining(", "));
    return sql.replace(
        placeholder(),
        "(SELECT *, file_row_number AS "
            + ROW
            + " FROM read_parquet("
            + SqlText.string(file.toString())
            + ") AS weir_file("
            + names
            + ")) AS "
            + NAME);
  }
}
