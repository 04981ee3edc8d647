package dev.weir.engine.write.table;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.sql.Identity;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Types;

/**
 * Reserves the values of identity columns. A reserved value is used up even if its write fails.
 * Thread-safe.
 */
@FunctionalInterface
public interface IdentityCounters {
  /** The counter of one column. It follows renames, and starts again if its definition changes. */
  record Counter(String tableUuid, int fieldId, long start, long increment) {
    /**
     * Returns the counter of a column.
     *
     * @throws WeirException BAD_REQUEST if it is no identity column
     */
    public static Counter of(Table table, Types.NestedField column) {
      return Identity.find(table.properties().get(ColumnDefaults.property(column)))
          .map(
              identity ->
                  new Counter(
                      table.uuid().toString(),
                      column.fieldId(),
                      identity.start(),
                      identity.increment()))
          .orElseThrow(
              () ->
                  new WeirException(
                      ErrorCode.BAD_REQUEST,
                      "the column " + column.name() + " is no identity or SERIAL column",
                      "SHOW CREATE TABLE shows the column's definition."));
    }
  }

  /** Reserves {@code count} consecutive values, and returns the first. */
  long reserve(Caller caller, Counter counter, long count);
}
