package dev.weir.engine.execution.explain;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.engine.planner.StatementPlan;
import dev.weir.engine.planner.StreamedScan;
import dev.weir.types.SqlTypeNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * A table as read by a plan.
 *
 * @param table the table, pinned to a snapshot
 * @param planned the files selected for reading
 * @param hot the hot tier scan that replaces the files; null if the files are read
 * @param streamed the scan if the files do not fit in the file cache; otherwise null
 * @param locator locates the files on local disk
 */
record TableRead(
    ResolvedTable table,
    PlannedTable planned,
    @Nullable HotScan hot,
    @Nullable StreamedScan streamed,
    DataFileLocator locator) {

  /** Returns all tables of a statement, ordered by name. */
  static List<TableRead> all(StatementPlan plan, DataFileLocator places) {
    List<TableRead> tables = new ArrayList<>();
    plan.resolution()
        .relations()
        .forEach(
            (key, relation) -> {
              PlannedTable planned = plan.tables().get(key);
              if (relation instanceof ResolvedTable table && planned != null) {
                tables.add(
                    new TableRead(
                        table, planned, plan.hot().get(key), plan.streamed().get(key), places));
              }
            });
    tables.sort(Comparator.comparing(read -> read.table().name().toString()));
    return tables;
  }

  /** Returns whether the first of the paths is a file of this table. */
  boolean hasFile(String paths) {
    return planned.files().stream()
        .anyMatch(file -> locator.startsWithFile(paths, file.location()));
  }

  /**
   * Returns the column with the given name, or the nested field for a name such as {@code a.b};
   * null if there is none.
   */
  @Nullable NestedField find(String column) {
    return table.schema().caseInsensitiveFindField(column);
  }

  /** Returns a predicate that tests whether a field encloses {@code inner}. */
  Predicate<NestedField> encloses(NestedField inner) {
    Map<Integer, Integer> parents = TypeUtil.indexParents(table.schema().asStruct());
    return outer -> {
      Integer parent = parents.get(inner.fieldId());
      while (parent != null && parent != outer.fieldId()) {
        parent = parents.get(parent);
      }
      return parent != null;
    };
  }

  /**
   * Returns the field IDs under which a file stores the columns. A nested field without an ID in
   * the file maps to its nearest ancestor that has one.
   */
  Set<Integer> storedIds(Set<Integer> inFile, List<NestedField> columns) {
    Map<Integer, Integer> parents = TypeUtil.indexParents(table.schema().asStruct());
    Set<Integer> ids = new HashSet<>();
    for (NestedField column : columns) {
      Integer id = column.fieldId();
      while (id != null && !inFile.contains(id)) {
        id = parents.get(id);
      }
      if (id != null) {
        ids.add(id);
      }
    }
    return ids;
  }

  /** Returns the type name of each column, by column name. */
  Map<String, String> types(List<NestedField> columns) {
    Map<String, String> types = new LinkedHashMap<>();
    for (NestedField field : columns) {
      types.put(
          String.valueOf(table.schema().findColumnName(field.fieldId())),
          PlanTypeNames.of(SqlTypeNames.of(field.type())));
    }
    return types;
  }

  /** Returns the number of rows in the selected files. */
  long rows() {
    return planned.rows();
  }

  /**
   * Returns the compressed size of the columns in the selected files, according to the manifests.
   */
  long bytes(List<NestedField> columns) {
    Set<Integer> leaves = new HashSet<>();
    columns.forEach(
        column -> leaves.addAll(TypeUtil.indexById(Types.StructType.of(column)).keySet()));
    long bytes = 0;
    for (DataFile file : planned.files()) {
      Map<Integer, Long> sizes = file.columnSizes();
      if (sizes == null || sizes.isEmpty()) {
        bytes += file.fileSizeInBytes();
        continue;
      }
      for (Integer leaf : leaves) {
        bytes += sizes.getOrDefault(leaf, 0L);
      }
    }
    return bytes;
  }

  /** Returns this table's line in the "Tables:" section of EXPLAIN. */
  String line() {
    return table.name()
        + ": snapshot="
        + (table.snapshot() == null ? "none" : table.snapshot().snapshotId())
        + ", files="
        + planned.files().size()
        + "/"
        + planned.filesTotal()
        + ", rows="
        + rows()
        + "/"
        + planned.rowsTotal()
        + ", bytes="
        + planned.files().stream().mapToLong(DataFile::fileSizeInBytes).sum()
        + "/"
        + planned.bytesTotal()
        + (hot == null ? "" : ", hot")
        + (streamed == null ? "" : ", streamed");
  }
}
