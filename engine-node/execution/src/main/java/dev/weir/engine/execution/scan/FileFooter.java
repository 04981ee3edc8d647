package dev.weir.engine.execution.scan;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Type;
import org.jspecify.annotations.Nullable;

/**
 * The row group statistics from a Parquet file's footer.
 *
 * @param rowGroups in file order
 */
public record FileFooter(List<RowGroup> rowGroups) {

  /**
   * The statistics of one row group.
   *
   * @param bytes compressed size of the column chunks by field ID; a nested field's size also
   *     counts toward each enclosing field
   * @param values statistics of the leaf columns by field ID
   */
  public record RowGroup(Map<Integer, Long> bytes, Map<Integer, Values> values) {

    /**
     * Presents the row group as a data file, so that Iceberg's metrics evaluator can prune row
     * groups too.
     */
    public DataFile asFile(Schema schema, Iterable<Integer> fields) {
      Map<Integer, Long> counts = new HashMap<>();
      Map<Integer, Long> nulls = new HashMap<>();
      Map<Integer, ByteBuffer> lower = new HashMap<>();
      Map<Integer, ByteBuffer> upper = new HashMap<>();
      long rows = 1;
      for (Integer id : fields) {
        Values stats = values.get(id);
        Type type = schema.findType(id);
        if (stats != null && type != null && type.isPrimitiveType()) {
          rows = Math.max(rows, stats.count());
          counts.put(id, stats.count());
          nulls.put(id, stats.nulls());
          putBound(lower, id, type, stats.min());
          putBound(upper, id, type, stats.max());
        }
      }
      return DataFiles.builder(PartitionSpec.unpartitioned())
          .withPath("row-group")
          .withFormat(FileFormat.PARQUET)
          .withFileSizeInBytes(1)
          .withMetrics(new Metrics(rows, null, counts, nulls, null, lower, upper))
          .build();
    }

    private static void putBound(
        Map<Integer, ByteBuffer> bounds, int id, Type type, @Nullable String text) {
      if (text != null) {
        try {
          bounds.put(id, Conversions.toByteBuffer(type, PrintedValue.of(type, text)));
        } catch (RuntimeException unreadable) {
          // Drop the unusable min or max value. Without it, the row group is assumed to match the
          // filter.
          bounds.remove(id);
        }
      }
    }
  }

  /**
   * The statistics of one column chunk.
   *
   * @param count number of values, including nulls
   * @param min minimum as printed by DuckDB; null if unknown
   * @param max maximum as printed by DuckDB; null if unknown
   */
  public record Values(long count, long nulls, @Nullable String min, @Nullable String max) {}
}
