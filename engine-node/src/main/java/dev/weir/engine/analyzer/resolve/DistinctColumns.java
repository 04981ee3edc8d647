package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedOutsideTable;
import dev.weir.sql.SqlText;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Holds tables of other engines against a rule of SQL: names that differ only in case are one name.
 * Pure.
 */
public final class DistinctColumns {
  private DistinctColumns() {}

  /**
   * @param table its name
   * @throws WeirException STATEMENT_NOT_SUPPORTED when two columns, or two fields of one, have the
   *     same name for SQL
   */
  public static void require(String table, Schema schema) {
    try {
      // The schema keeps what it finds out, so that this costs something once only.
      var unused = schema.caseInsensitiveFindField("x");
    } catch (IllegalArgumentException clash) {
      Map<String, String> seen = new HashMap<>();
      for (NestedField field : schema.columns()) {
        String before = seen.put(field.name().toLowerCase(Locale.ROOT), field.name());
        if (before != null) {
          throw refusal(
              "table "
                  + table
                  + " has the columns "
                  + before
                  + " and "
                  + field.name()
                  + ", which SQL does not tell apart",
              "Rename one: ALTER TABLE … RENAME COLUMN " + SqlText.name(field.name()) + " TO ….",
              clash);
        }
      }
      throw refusal(
          "table " + table + " has fields that SQL does not tell apart: " + clash.getMessage(),
          "Rename one with the engine that made the table.",
          clash);
    }
  }

  /**
   * A column that was renamed because its name differs from another only in case must not escape a
   * mask on its name in the database.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  static void requireMasksApply(ResolvedOutsideTable table) {
    Set<String> masked = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    masked.addAll(table.policy().getColumnMasksMap().keySet());
    for (NestedField column : table.schema().columns()) {
      String original = table.outsideName(column);
      if (masked.contains(original) && !masked.contains(column.name())) {
        throw new WeirException(
            ErrorCode.PERMISSION_DENIED,
            "the mask of the column "
                + original
                + " of "
                + table.name()
                + " is ambiguous: the database has several columns of that name in different case",
            "Ask an administrator to mask the column " + column.name() + " too.");
      }
    }
  }

  private static WeirException refusal(String message, String hint, RuntimeException cause) {
    return new WeirException(ErrorCode.STATEMENT_NOT_SUPPORTED, message, hint, cause);
  }
}
