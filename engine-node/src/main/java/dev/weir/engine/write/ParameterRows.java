package dev.weir.engine.write;

import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.DataCommand.Assignment;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Rows of parameters in a Parquet file, for a statement that is meant for each of them: they stand
 * in its query as a relation beside its tables, so that it is one query and one commit. Immutable.
 *
 * @param file that the session may read
 * @param types of its columns, in the order of the parameters
 */
public record ParameterRows(Path file, List<String> types) {
  // Names that no table has: statements name their columns without a table.
  private static final String NAME = "weir_parameters";
  private static final String COLUMN = "weir_parameter_";
  private static final String ROW = "weir_parameter_row";

  /** Number of the row, from 0. */
  public static final String NUMBER = NAME + "." + ROW;

  /**
   * Whether the statement does the same to all rows at once as to one after the other: it must not
   * read what it has written for an earlier row.
   */
  public static boolean suits(Command command) {
    return switch (command) {
      case DataCommand.Insert insert ->
          insert.conflict() == null
              && SingleRow.of(insert.query()) != null
              && !asksTables(insert.query());
      case DataCommand.Delete delete -> delete.where() != null && !asksTables(delete.where());
      case DataCommand.Update update ->
          update.where() != null && readsOnlyOthers(update.assignments(), update.where());
      default -> false;
    };
  }

  private static boolean asksTables(SqlSlice slice) {
    return names(slice).contains("select") || names(slice).contains("from");
  }

  private static boolean readsOnlyOthers(List<Assignment> assignments, SqlSlice where) {
    Set<String> read = new HashSet<>(names(where));
    assignments.forEach(assignment -> read.addAll(names(assignment.value())));
    return !read.contains("select")
        && !read.contains("from")
        && assignments.stream()
            .noneMatch(each -> read.contains(each.column().toLowerCase(Locale.ROOT)));
  }

  /** Every word and quoted name, in lower case. */
  private static Set<String> names(SqlSlice slice) {
    Set<String> names = new HashSet<>();
    for (Token token : SqlLexer.tokenize(slice.text())) {
      if (token.isName()) {
        names.add(token.value().toLowerCase(Locale.ROOT));
      }
    }
    return names;
  }

  /** The parameter of that number, from 0. */
  static String column(int parameter) {
    return NAME + "." + COLUMN + parameter;
  }

  /** A relation of the same columns without rows: what a query is checked with. */
  public String standIn() {
    return "(SELECT "
        + IntStream.range(0, types.size())
            .mapToObj(i -> "CAST(NULL AS " + types.get(i) + ") AS " + COLUMN + i + ", ")
            .collect(Collectors.joining())
        + "0::BIGINT AS "
        + ROW
        + ") AS "
        + NAME;
  }

  /** A checked query with the rows in place of {@link #standIn}. */
  String placed(String sql) {
    String names =
        IntStream.range(0, types.size())
            .mapToObj(i -> COLUMN + i)
            .collect(Collectors.joining(", "));
    return sql.replace(
        standIn(),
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
