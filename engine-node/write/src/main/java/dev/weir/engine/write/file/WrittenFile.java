package dev.weir.engine.write.file;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.PartitionData;
import org.apache.iceberg.PartitionSpec;
import org.jspecify.annotations.Nullable;

/**
 * A data file that has been written but not yet added to a table. Immutable.
 *
 * @param path the local path
 * @param rows the number of rows, at least 1
 * @param bytes the file size
 * @param fields exact statistics by field ID; a nested column has them only if it violates NOT NULL
 * @param rowGroupOffsets the start offset of each row group, ascending
 * @param orderBy the ORDER BY terms that its rows follow; empty if they are in no known order
 * @param partitioning the table's partition spec when the file was written
 * @param partition the partition of all its rows; null if not yet determined or if the table is
 *     unpartitioned
 */
public record WrittenFile(
    Path path,
    long rows,
    long bytes,
    Map<Integer, FieldStatistics> fields,
    List<Long> rowGroupOffsets,
    List<String> orderBy,
    PartitionSpec partitioning,
    @Nullable PartitionData partition) {

  WrittenFile withPartition(PartitionData partition) {
    return new WrittenFile(
        path, rows, bytes, fields, rowGroupOffsets, orderBy, partitioning, partition);
  }
}
