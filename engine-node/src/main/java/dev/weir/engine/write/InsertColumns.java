package dev.weir.engine.write;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.write.QuerySource.OpenQuery;
import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.types.Types;

/** Resolves and checks the target columns of an INSERT. */
public final class InsertColumns {
  private InsertColumns() {}

  /** Returns the target columns, in the order of the statement. */
  public static List<String> of(DataCommand.Insert insert, TableLayout layout) {
    if (insert.columns().isEmpty()) {
      return layout.schema().columns().stream().map(Types.NestedField::name).toList();
    }
    List<String> columns = new ArrayList<>();
    for (String name : insert.columns()) {
      String column = layout.column(name).name();
      if (columns.contains(column)) {
        throw new WeirException(
            ErrorCode.BAD_REQUEST,
            "the column " + column + " is listed twice",
            "Remove the duplicate from the column list.");
      }
      columns.add(column);
    }
    return columns;
  }

  /** Closes the query and fails if its number of columns differs from the target columns. */
  public static void requireMatching(List<String> columns, OpenQuery query) {
    if (columns.size() != query.columns().size()) {
      query.session().close();
      throw new WeirException(
          ErrorCode.TYPE_MISMATCH,
          query.columns().size() + " values per row are given for " + columns.size() + " columns",
          "The columns are: " + String.join(", ", columns) + ".");
    }
  }
}
