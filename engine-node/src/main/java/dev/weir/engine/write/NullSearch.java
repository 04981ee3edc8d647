package dev.weir.engine.write;

import dev.weir.sql.SqlText;
import java.sql.ResultSet;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.types.Types;

/** Searches stored data files for NULL, regardless of the caller's row filter. Stateless. */
final class NullSearch {
  private NullSearch() {}

  /**
   * Returns whether a live row has NULL in the column. Only files whose statistics cannot rule it
   * out are read, one at a time.
   */
  static boolean finds(WriteScope scope, List<LiveFile> files, Types.NestedField column)
      throws InterruptedException {
    for (LiveFile file : files) {
      if (!hasNoNulls(file.file(), column) && finds(scope, file, column)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the file's statistics show that every row has a value in the column. */
  static boolean hasNoNulls(DataFile file, Types.NestedField column) {
    Map<Integer, Long> nulls = file.nullValueCounts();
    return nulls != null && Long.valueOf(0).equals(nulls.get(column.fieldId()));
  }

  private static boolean finds(WriteScope scope, LiveFile file, Types.NestedField column)
      throws InterruptedException {
    return scope.read(
        List.of(file),
        List.of(column.asOptional()),
        (connection, rows) ->
            scope
                .run()
                .query(
                    connection,
                    "SELECT 1 FROM %s WHERE %s IS NULL LIMIT 1"
                        .formatted(rows.relation(), SqlText.name(column.name())),
                    ResultSet::next));
  }
}
