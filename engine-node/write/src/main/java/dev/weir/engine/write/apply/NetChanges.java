package dev.weir.engine.write.apply;

import dev.weir.engine.write.file.RowPositions;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a {@link ChangeTable} on the target table.
 *
 * @param rows a query for the rows to add, which has the table's columns; null if there are none
 * @param removed the stored rows that are replaced or deleted
 * @param tombstones a query for the keys, {@code weir_version} and {@code weir_row_filter} of the
 *     tombstones to add; null if there are none
 * @param rejectedMore whether rows were rejected because of the stored rows or of earlier changes
 */
record NetChanges(
    @Nullable String rows,
    RowPositions removed,
    @Nullable String tombstones,
    boolean rejectedMore) {
  static final NetChanges NONE = new NetChanges(null, RowPositions.NONE, null, false);
}
