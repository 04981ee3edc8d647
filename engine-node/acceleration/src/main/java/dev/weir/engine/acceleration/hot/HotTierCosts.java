package dev.weir.engine.acceleration.hot;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.hot.HotContents;
import dev.weir.engine.execution.hot.HotDatabaseBuilder;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.types.SqlType;
import dev.weir.types.SqlType.Family;
import java.util.HashMap;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Estimates the cost and the benefit of caching a column in the hot tier, in CPU nanoseconds. The
 * constants were measured column by column on TPC-H lineitem and the flights data set.
 *
 * <p>The estimates are based on a column's compressed bytes per value. That measure reflects that
 * long strings are expensive to write, and that high-precision numbers gain the most relative to
 * their cost.
 */
final class HotTierCosts {
  /** CPU nanoseconds saved by opening a native DuckDB table instead of a Parquet file. */
  static final double TABLE_SAVED = 150_000;

  /** CPU nanoseconds needed to create, open and close an empty DuckDB database file. */
  static final double TABLE_FILL = 8_000_000;

  /** CPU nanoseconds needed to commit a change to a hot tier file. */
  static final double TABLE_REFRESH = 5_000_000;

  /** CPU nanoseconds that a statement may spend on a refresh, per row that it scans. */
  static final double ROW_REFRESH_BUDGET = 50;

  /** CPU nanoseconds needed to test one stored row for deletion, once the JVM is warm. */
  static final double ROW_VISITED = 20;

  /** CPU nanoseconds needed to give one stored row a new column. */
  private static final double ROW_EXTENDED = 5;

  /** CPU nanoseconds needed to start deleting rows of one data file. */
  private static final double FILE_CHANGED = 500_000;

  /** CPU nanoseconds needed to check whether one row of a data file has been deleted. */
  static final double ROW_CHECKED = 5;

  /** CPU nanoseconds needed to write the key that identifies one row in a hot tier file. */
  static final double ROW_KEY_FILL = 15;

  private static final double VALUE_SAVED = 1;
  private static final double BYTE_SAVED = 1.5;
  private static final double VALUE_FILL = 25;
  private static final double BYTE_FILL = 3;
  private static final double TEXT_FILL = 80;
  private static final double TEXT_BYTE_FILL = 25;

  /** Number of data files sampled to estimate column widths. */
  private static final int SAMPLE_FILES = 32;

  /** Bytes per value assumed when the manifests have no column sizes. */
  private static final double DEFAULT_WIDTH = 8;

  private HotTierCosts() {}

  /**
   * The cost profile of a column.
   *
   * @param width compressed bytes per value
   * @param text whether the values are strings, binary or nested
   */
  record Column(double width, boolean text) {
    /** Returns the time saved per value read from DuckDB's native format. */
    double saved() {
      return VALUE_SAVED + BYTE_SAVED * width;
    }

    /** Returns the time to write one value in DuckDB's native format. */
    double fill() {
      return text ? TEXT_FILL + TEXT_BYTE_FILL * width : VALUE_FILL + BYTE_FILL * width;
    }
  }

  /**
   * Returns the table's column profiles by field ID, estimated from the manifests of {@code
   * planned}.
   */
  static Map<Integer, Column> of(ResolvedTable table, PlannedTable planned) {
    Map<Integer, Long> bytes = new HashMap<>();
    long rows = 0;
    for (DataFile file :
        planned.files().subList(0, Math.min(SAMPLE_FILES, planned.files().size()))) {
      if (file.columnSizes() != null) {
        rows += file.recordCount();
        file.columnSizes().forEach((id, size) -> bytes.merge(id, size, Long::sum));
      }
    }
    Map<Integer, Column> columns = new HashMap<>();
    for (NestedField field : table.schema().columns()) {
      long sum = 0;
      for (int leaf : TypeUtil.indexById(Types.StructType.of(field)).keySet()) {
        sum += bytes.getOrDefault(leaf, 0L);
      }
      double width = rows == 0 ? DEFAULT_WIDTH : sum / (double) rows;
      columns.put(field.fieldId(), new Column(width, isText(field.type())));
    }
    return columns;
  }

  /** Returns the time to apply changes to a hot tier file. */
  static double ofRefresh(HotDatabaseBuilder.Source source, HotContents.Changes changes) {
    Map<Integer, Column> costs = of(source.table(), source.planned());
    double row =
        source.columns().stream().mapToDouble(field -> costs.get(field.fieldId()).fill()).sum();
    long visited =
        changes.changed().stream().mapToLong(DataFile::recordCount).sum() + changes.rowsRemoved();
    return TABLE_REFRESH
        + changes.rowsAdded() * (row + ROW_KEY_FILL)
        + changes.changed().size() * FILE_CHANGED
        + visited * ROW_VISITED
        + changes.addedColumns().size() * source.planned().rowsTotal() * ROW_EXTENDED;
  }

  private static boolean isText(Type type) {
    Family family = SqlType.of(type).family();
    return family == Family.STRING || family == Family.BINARY || type.isNestedType();
  }
}
