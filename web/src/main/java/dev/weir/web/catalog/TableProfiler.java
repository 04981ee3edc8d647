package dev.weir.web.catalog;

import dev.weir.storage.iceberg.LocationGuard;
import dev.weir.web.catalog.TableProfile.ColumnProfile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.types.Comparators;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/** Aggregates per-column statistics from the manifests of a snapshot. */
final class TableProfiler {
  /**
   * Tables with more data files are not profiled because reading their manifests would take
   * seconds.
   */
  static final int FILES_MAX = 5_000;

  private TableProfiler() {}

  static TableProfile profile(Table table) {
    Snapshot snapshot = table.currentSnapshot();
    if (snapshot == null || files(snapshot) > FILES_MAX) {
      return TableProfile.EMPTY;
    }
    Map<Integer, ColumnAccumulator> sums = new HashMap<>();
    table.schema().columns().stream()
        .filter(column -> column.type().isPrimitiveType())
        .forEach(column -> sums.put(column.fieldId(), new ColumnAccumulator(column)));
    try (CloseableIterable<FileScanTask> tasks =
        LocationGuard.listEntries(
            table.newScan().useSnapshot(snapshot.snapshotId()).includeColumnStats())) {
      for (FileScanTask task : tasks) {
        sums.values().forEach(sum -> sum.add(task.file(), !task.deletes().isEmpty()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Map<Integer, ColumnProfile> columns = new HashMap<>();
    sums.forEach((id, sum) -> columns.put(id, sum.profile()));
    return new TableProfile(columns);
  }

  private static long files(Snapshot snapshot) {
    return Long.parseLong(snapshot.summary().getOrDefault("total-data-files", "0"));
  }

  /**
   * Accumulates one column's statistics. A statistic that is missing from any file is unknown for
   * the table.
   */
  private static final class ColumnAccumulator {
    private final int id;
    private final Type type;
    private final Comparator<Object> order;
    private boolean boundsKnown = true;
    private @Nullable Object min;
    private @Nullable Object max;
    private @Nullable Long nulls = 0L;
    private @Nullable Long bytes = 0L;

    ColumnAccumulator(Types.NestedField column) {
      this.id = column.fieldId();
      this.type = column.type();
      this.order = Comparators.forType(column.type().asPrimitiveType());
    }

    void add(DataFile file, boolean hasDeletes) {
      Long fileNulls = get(file.nullValueCounts());
      // The metadata does not show how many of the deleted rows were NULL.
      boolean counted = fileNulls != null && (fileNulls == 0 || !hasDeletes);
      nulls = nulls == null || !counted ? null : Long.valueOf(nulls + fileNulls);
      Long fileBytes = get(file.columnSizes());
      bytes = bytes == null || fileBytes == null ? null : Long.valueOf(bytes + fileBytes);
      ByteBuffer low = get(file.lowerBounds());
      ByteBuffer high = get(file.upperBounds());
      if (low == null || high == null) {
        // A file with only NULLs has no bounds, but does not invalidate the bounds of other files.
        boundsKnown &= fileNulls != null && fileNulls == file.recordCount();
        return;
      }
      Object fileMin = Conversions.fromByteBuffer(type, low);
      Object fileMax = Conversions.fromByteBuffer(type, high);
      min = min == null || order.compare(fileMin, min) < 0 ? fileMin : min;
      max = max == null || order.compare(fileMax, max) > 0 ? fileMax : max;
    }

    ColumnProfile profile() {
      return new ColumnProfile(boundsKnown ? min : null, boundsKnown ? max : null, nulls, bytes);
    }

    private <T> @Nullable T get(@Nullable Map<Integer, T> values) {
      return values == null ? null : values.get(id);
    }
  }
}
