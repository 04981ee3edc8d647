package dev.weir.engine.planner;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.ForeignTable;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.types.Types.NestedField;

/** Finds the INT96 columns of Parquet directories, whose nanoseconds DuckDB drops. Stateless. */
public final class Int96Columns {
  private Int96Columns() {}

  /** Returns a warning for each such column that the statement or its views may read. */
  public static List<String> warnings(ParsedStatement statement, Resolution resolution) {
    List<String> warnings = new ArrayList<>();
    for (ResolvedRelation relation : resolution.visible().values()) {
      if (relation instanceof ResolvedTable table && table.foreign() != null) {
        table.schema().columns().stream()
            .filter(column -> ForeignTable.INT96_COMMENT.equals(column.doc()))
            .map(NestedField::name)
            .filter(
                column ->
                    mayRead(statement, column)
                        || resolution.views().stream()
                            .anyMatch(view -> mayRead(view.definition().statement(), column)))
            .map(
                column ->
                    "The column %s of %s has INT96 timestamps. Any digits below a microsecond are dropped."
                        .formatted(column, table.name()))
            .forEach(warnings::add);
      }
    }
    return warnings;
  }

  private static boolean mayRead(ParsedStatement statement, String column) {
    NeededColumns needed = NeededColumns.of(statement);
    return statement.tables().keySet().stream().anyMatch(table -> needed.of(table).test(column));
  }
}
