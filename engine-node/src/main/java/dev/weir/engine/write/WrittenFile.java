package dev.weir.engine.write;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.PartitionData;
import org.apache.iceberg.PartitionSpec;
import org.jspecify.annotations.Nullable;

/**
 * A data file that was written and is not part of a table yet. Immutable.
 *
 * @param path on this machine
 * @param rows at least 1
 * @param bytes of the whole file
 * @param fields exact statistics by field id
 * @param rowGroupOffsets where each row group starts, ascending
 * @param partitioning of the table when it was written
 * @param partition that all its rows are in; null while that is not known, and without partitions
 */
public record WrittenFile(
    Path path,
    long rows,
    long bytes,
    Map<Integer, FieldStatistics> fields,
    List<Long> rowGroupOffsets,
    PartitionSpec partitioning,
    @Nullable PartitionData partition) {

  WrittenFile in(PartitionData partition) {
    return new WrittenFile(path, rows, bytes, fields, rowGroupOffsets, partitioning, partition);
  }
}
