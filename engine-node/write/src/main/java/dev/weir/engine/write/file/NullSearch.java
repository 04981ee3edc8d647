package dev.weir.engine.write.file;

import dev.weir.engine.write.commit.ConstraintGuard;
import dev.weir.sql.SqlText;
import java.sql.ResultSet;
import java.util.List;
import org.apache.iceberg.types.Types;

/** Searches stored data files for NULL, regardless of the caller's row filter. Stateless. */
public final class NullSearch {
  private NullSearch() {}

  /**
   * Returns whether a live row has NULL in the column. Only files whose statistics cannot rule it
   * out are read, one at a time.
   */
  public static boolean finds(WriteScope scope, List<LiveFile> files, Types.NestedField column)
      throws InterruptedException {
    for (LiveFile file : files) {
      if (!ConstraintGuard.hasNoNulls(file.file(), column) && finds(scope, file, column)) {
        return true;
      }
    }
    return false;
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
