package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.sql.SqlText;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Checks that tables written by other engines have no column names that differ only in case, which
 * SQL treats as the same name. Stateless.
 */
public final class DistinctColumns {
  private DistinctColumns() {}

  /**
   * Checks the schema of a table.
   *
   * @param table the table's name, for the error message
   * @throws WeirException STATEMENT_NOT_SUPPORTED if two columns, or two fields of a column, differ
   *     only in case
   */
  public static void require(String table, Schema schema) {
    try {
      // The schema caches its case-insensitive index, so only the first check is expensive.
      var unused = schema.caseInsensitiveFindField("x");
    } catch (IllegalArgumentException clash) {
      Map<String, String> seen = new HashMap<>();
      for (NestedField field : schema.columns()) {
        String before = seen.put(field.name().toLowerCase(Locale.ROOT), field.name());
        if (before != null) {
          throw unsupported(
              "table "
                  + table
                  + " has the columns "
                  + before
                  + " and "
                  + field.name()
                  + ", whose names differ only in case",
              "Rename one of the columns: ALTER TABLE … RENAME COLUMN "
                  + SqlText.name(field.name())
                  + " TO ….",
              clash);
        }
      }
      throw unsupported(
          "table "
              + table
              + " has nested fields whose names differ only in case: "
              + clash.getMessage(),
          "Rename one of the conflicting fields with the engine that created the table.",
          clash);
    }
  }

  /**
   * Verifies that renaming has not bypassed a column mask. External columns whose names differ only
   * in case are renamed in the catalog, so a mask on the original name would no longer cover them.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  static void requireMasksApply(ResolvedExternalTable table) {
    Set<String> masked = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    masked.addAll(table.policy().getColumnMasksMap().keySet());
    for (NestedField column : table.schema().columns()) {
      String original = table.externalName(column);
      if (masked.contains(original) && !masked.contains(column.name())) {
        throw new WeirException(
            ErrorCode.PERMISSION_DENIED,
            "the mask of the column "
                + original
                + " of "
                + table.name()
                + " is ambiguous: the table has several columns of that name in different case",
            "Ask an administrator to mask the column " + column.name() + " too.");
      }
    }
  }

  private static WeirException unsupported(String message, String hint, RuntimeException cause) {
    return new WeirException(ErrorCode.STATEMENT_NOT_SUPPORTED, message, hint, cause);
  }
}
