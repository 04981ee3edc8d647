package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.write.file.StoredFiles;
import dev.weir.types.SqlTypeNames;
import java.nio.ByteBuffer;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Type.TypeID;
import org.apache.iceberg.types.Types;

/** Generates sequential keys for rows that are loaded without a primary key. */
final class GeneratedKey {

  private GeneratedKey() {}

  /**
   * Returns the column's maximum plus one, computed from the data files' upper bounds; 1 for an
   * empty table.
   */
  static long next(Table table, Types.NestedField column) {
    if (column.type().typeId() != TypeID.LONG) {
      throw new WeirException(
          ErrorCode.TYPE_MISMATCH,
          "the column "
              + column.name()
              + " is "
              + SqlTypeNames.of(column.type())
              + ", but a generated key must be BIGINT",
          "Generate the key in a BIGINT column, or load a file that contains the key column.");
    }
    long greatest = 0;
    if (table.currentSnapshot() == null) {
      return 1;
    }
    long snapshot = table.currentSnapshot().snapshotId();
    for (FileScanTask file : StoredFiles.plan(table, snapshot, Expressions.alwaysTrue())) {
      ByteBuffer bound =
          file.file().upperBounds() == null
              ? null
              : file.file().upperBounds().get(column.fieldId());
      if (bound == null) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "cannot generate keys: a data file has no upper bound for the column " + column.name(),
            "Load a file that contains the key column.");
      }
      long upper = Conversions.<Long>fromByteBuffer(column.type(), bound);
      greatest = Math.max(greatest, upper);
    }
    return Math.addExact(greatest, 1);
  }
}
