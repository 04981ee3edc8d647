package dev.weir.engine.cache.hot;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.planner.PlannedTable;
import java.util.HashMap;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/**
 * What columns cost, in nanoseconds of a processor. Measured on the columns of TPC-H's lineitem and
 * of the flights, one at a time. Long texts are dear to write and numbers of many digits cheap to
 * have, and both show in a column's compressed bytes a value. Pure.
 */
final class HotCosts {
  /** What opening a Parquet file takes longer than opening a table of the engine's own. */
  static final double TABLE_SAVED = 150_000;

  /** Making an empty file, opening and closing it. */
  static final double TABLE_FILL = 8_000_000;

  /** Copying a byte of a file. */
  static final double BYTE_COPIED = 1;

  /** Holding a row against the deleted ones of its file. */
  static final double ROW_CHECKED = 25;

  private static final double VALUE_SAVED = 1;
  private static final double BYTE_SAVED = 1.5;
  private static final double VALUE_FILL = 25;
  private static final double BYTE_FILL = 3;
  private static final double TEXT_FILL = 80;
  private static final double TEXT_BYTE_FILL = 25;

  /** Data files that tell how wide a table's columns are. */
  private static final int SAMPLE = 32;

  /** Where nobody has counted. */
  private static final double USUAL_WIDTH = 8;

  private HotCosts() {}

  /**
   * A column.
   *
   * @param width compressed bytes of a value
   * @param text whether its values are texts or bytes, or made of other values
   */
  record Column(double width, boolean text) {
    /** What a read of a value saves when it is in the engine's own format. */
    double saved() {
      return VALUE_SAVED + BYTE_SAVED * width;
    }

    /** What it takes to write a value in that format. */
    double fill() {
      return text ? TEXT_FILL + TEXT_BYTE_FILL * width : VALUE_FILL + BYTE_FILL * width;
    }
  }

  /** The columns of a table by id, as the manifests of {@code planned} describe them. */
  static Map<Integer, Column> of(ResolvedTable table, PlannedTable planned) {
    Map<Integer, Long> bytes = new HashMap<>();
    long rows = 0;
    for (DataFile file : planned.files().subList(0, Math.min(SAMPLE, planned.files().size()))) {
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
      double width = rows == 0 ? USUAL_WIDTH : sum / (double) rows;
      columns.put(field.fieldId(), new Column(width, isText(field.type())));
    }
    return columns;
  }

  private static boolean isText(Type type) {
    return switch (type.typeId()) {
      case STRING, BINARY, FIXED, UUID -> true;
      default -> type.isNestedType();
    };
  }
}
