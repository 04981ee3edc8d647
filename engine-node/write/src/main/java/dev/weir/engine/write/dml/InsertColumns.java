package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.dml.QuerySource.OpenQuery;
import dev.weir.engine.write.table.TableLayout;
import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.types.Types;

/** Resolves and checks the target columns of an INSERT. */
public final class InsertColumns {
  private InsertColumns() {}

  /**
   * Returns an equivalent INSERT that matches columns by position. For BY NAME, its column list
   * holds the names of the query's columns.
   */
  public static DataCommand.Insert byPosition(
      DataCommand.Insert insert, SessionOpener sessions, QueryContext context) {
    if (insert.mapping() != DataCommand.Mapping.BY_NAME) {
      return insert;
    }
    ComposedSql query = new ComposedSql();
    if (insert.with() == null) {
      query.add(insert.query());
    } else {
      query.add(insert.with()).add("SELECT * FROM (").add(insert.query()).add("\n)");
    }
    return insert.into(ResultNames.of(query, sessions, context));
  }

  /** Returns the target columns, in the order of the statement. */
  public static List<String> of(DataCommand.Insert insert, TableLayout layout) {
    return of(insert.columns(), layout);
  }

  /** Returns the exact names of the listed columns, or all columns if the list is empty. */
  static List<String> of(List<String> listed, TableLayout layout) {
    if (listed.isEmpty()) {
      return layout.schema().columns().stream().map(Types.NestedField::name).toList();
    }
    List<String> columns = new ArrayList<>();
    for (String name : listed) {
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
      throw mismatch(query.columns().size(), columns);
    }
  }

  static WeirException mismatch(int values, List<String> columns) {
    return new WeirException(
        ErrorCode.TYPE_MISMATCH,
        values + " values per row are given for " + columns.size() + " columns",
        "The columns are: " + String.join(", ", columns) + ".");
  }
}
