package dev.weir.engine.cache.file;

import dev.weir.engine.planner.NeededRows;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.types.Type;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.Util;

/**
 * The row groups of a Parquet file. Prunes them by their statistics and builds footers for
 * single-row-group copies. Immutable.
 */
final class RowGroups {
  private final FileMetaData metadata;

  /** Top-level primitive columns by field ID. */
  private final Map<Integer, Leaf> leaves;

  /**
   * A top-level primitive column.
   *
   * @param number the index of its chunk in a row group
   * @param element its type in the file
   */
  private record Leaf(int number, SchemaElement element) {}

  RowGroups(FileMetaData metadata) {
    this.metadata = metadata;
    this.leaves = leaves(metadata.getSchema());
  }

  private static Map<Integer, Leaf> leaves(List<SchemaElement> schema) {
    Map<Integer, Leaf> leaves = new HashMap<>();
    int next = 1; // skip the schema root
    int number = 0;
    while (next < schema.size()) {
      SchemaElement column = schema.get(next);
      if (column.getNum_children() == 0 && column.isSetField_id()) {
        leaves.put(column.getField_id(), new Leaf(number, column));
      }
      int open = 1;
      while (open > 0 && next < schema.size()) {
        int children = schema.get(next++).getNum_children();
        open += children - 1;
        number += children == 0 ? 1 : 0;
      }
    }
    return leaves;
  }

  int count() {
    return metadata.getRow_groupsSize();
  }

  /** Returns the number of rows in a row group. */
  long rows(int group) {
    return metadata.getRow_groups().get(group).getNum_rows();
  }

  /** Returns the position in the file of a row group's first row. */
  long firstRow(int group) {
    return metadata.getRow_groups().stream().limit(group).mapToLong(RowGroup::getNum_rows).sum();
  }

  /** Returns the indexes of the row groups that may contain needed rows. */
  List<Integer> matching(NeededRows rows) {
    List<Integer> groups = new ArrayList<>();
    for (int group = 0; group < count(); group++) {
      if (rows.mayBeIn(asDataFile(metadata.getRow_groups().get(group), rows))) {
        groups.add(group);
      }
    }
    return groups;
  }

  /**
   * Wraps a row group's statistics in an Iceberg {@code DataFile}, so that the evaluator that
   * prunes data files can also prune row groups.
   */
  private DataFile asDataFile(RowGroup group, NeededRows rows) {
    Map<Integer, Long> counts = new HashMap<>();
    Map<Integer, Long> nulls = new HashMap<>();
    Map<Integer, ByteBuffer> lower = new HashMap<>();
    Map<Integer, ByteBuffer> upper = new HashMap<>();
    for (Integer id : rows.columns()) {
      Leaf leaf = leaves.get(id);
      Type type = rows.schema().findType(id);
      ColumnMetaData chunk =
          leaf == null || leaf.number() >= group.getColumnsSize()
              ? null
              : group.getColumns().get(leaf.number()).getMeta_data();
      if (chunk != null && chunk.isSetStatistics()) {
        Statistics values = chunk.getStatistics();
        if (values.isSetNull_count()) {
          counts.put(id, chunk.getNum_values());
          nulls.put(id, values.getNull_count());
        }
        ByteBuffer min = ParquetBounds.of(leaf.element(), values.getMin_value(), type);
        ByteBuffer max = ParquetBounds.of(leaf.element(), values.getMax_value(), type);
        if (min != null && max != null) {
          lower.put(id, min);
          upper.put(id, max);
        }
      }
    }
    return DataFiles.builder(PartitionSpec.unpartitioned())
        .withPath("row-group")
        .withFormat(FileFormat.PARQUET)
        .withFileSizeInBytes(1)
        .withMetrics(new Metrics(group.getNum_rows(), null, counts, nulls, null, lower, upper))
        .build();
  }

  /**
   * Returns a footer that lists only the row groups in {@code [from, to)}, at their original
   * offsets.
   */
  FileMetaData footerFor(int from, int to) {
    List<RowGroup> groups =
        metadata.getRow_groups().subList(from, to).stream().map(RowGroup::new).toList();
    for (ColumnChunk chunk :
        groups.stream().flatMap(group -> group.getColumns().stream()).toList()) {
      // Remove the Bloom filter from the footer. This row group is read anyway, and fetching the
      // filter would take an extra request because it is stored far from the column data.
      chunk.getMeta_data().unsetBloom_filter_offset();
      chunk.getMeta_data().unsetBloom_filter_length();
    }
    FileMetaData footer =
        new FileMetaData(
            metadata.getVersion(),
            metadata.getSchema(),
            groups.stream().mapToLong(RowGroup::getNum_rows).sum(),
            groups);
    footer.setKey_value_metadata(metadata.getKey_value_metadata());
    footer.setCreated_by(metadata.getCreated_by());
    footer.setColumn_orders(metadata.getColumn_orders());
    return footer;
  }

  /** Serializes a footer, without the trailing length and magic number. */
  static byte[] serialize(FileMetaData footer) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Util.writeFileMetaData(footer, bytes);
    return bytes.toByteArray();
  }
}
