package dev.weir.engine.execution.hot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.planner.PlannedTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SchemaParser;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Describes the rows and columns of a hot tier file, and is stored in that file. Each data file has
 * a number, and each row is stored with a key made of that number and the row's position, so that
 * it can be deleted later. Immutable.
 *
 * @param files the copied data files, by location
 * @param nextNumber the number that the next data file is given
 */
public record HotContents(
    Header header,
    HotSnapshot snapshot,
    List<NestedField> columns,
    Map<String, Copy> files,
    long nextNumber) {
  /** The range of row keys that each data file is given. */
  static final long KEYS_PER_FILE = 1L << 36;

  /**
   * The properties that are fixed when the file is created.
   *
   * @param rowGroupRows the size of a row group, which DuckDB does not record
   * @param historical whether the file was written for time travel, and so follows no commits
   * @param repeatsFiles whether the snapshot lists a data file twice, which Iceberg does not
   *     prevent and a refresh cannot follow
   */
  public record Header(
      String keyColumn,
      int rowGroupRows,
      boolean historical,
      boolean foreign,
      boolean repeatsFiles) {}

  /**
   * A copied data file.
   *
   * @param deletes the result of {@link #digestOfDeletes}
   * @param rows the exact number of live rows
   * @param fieldIdMax the file has no values for columns with a greater field ID
   */
  public record Copy(long number, String deletes, long rows, int fieldIdMax) {
    long firstKey() {
      return number * KEYS_PER_FILE;
    }

    long lastKey() {
      return firstKey() + KEYS_PER_FILE - 1;
    }
  }

  /**
   * The changes that bring a hot tier file to another snapshot and schema.
   *
   * @param added the data files to copy
   * @param changed the copied data files whose delete files differ
   * @param removed the copies to delete, by location
   */
  public record Changes(
      List<DataFile> added,
      List<DataFile> changed,
      Map<String, Copy> removed,
      List<NestedField> addedColumns,
      List<NestedField> droppedColumns) {
    public long rowsAdded() {
      return added.stream().mapToLong(DataFile::recordCount).sum();
    }

    public long rowsRemoved() {
      return removed.values().stream().mapToLong(Copy::rows).sum();
    }
  }

  private record Stored(
      Header header,
      HotSnapshot snapshot,
      String schema,
      Map<String, Copy> files,
      long nextNumber) {}

  static HotContents fromJson(String json) throws IOException {
    Stored stored = JsonMappers.STRICT.readValue(json, Stored.class);
    return new HotContents(
        stored.header(),
        stored.snapshot(),
        SchemaParser.fromJson(stored.schema()).columns(),
        stored.files(),
        stored.nextNumber());
  }

  String toJson() throws IOException {
    String schema = SchemaParser.toJson(new Schema(columns));
    return JsonMappers.STRICT.writeValueAsString(
        new Stored(header, snapshot, schema, files, nextNumber));
  }

  public long rows() {
    return files.values().stream().mapToLong(Copy::rows).sum();
  }

  /** Returns the number of rows in the data files that may have values for a column. */
  public long rowsWith(int fieldId) {
    return files.values().stream()
        .filter(copy -> copy.fieldIdMax() >= fieldId)
        .mapToLong(Copy::rows)
        .sum();
  }

  /** Returns the field IDs of the stored columns that still have the table's definitions. */
  public Set<Integer> columnsOf(ResolvedTable table) {
    return columns.stream()
        .filter(field -> isSame(field, table.schema().asStruct().field(field.fieldId())))
        .map(NestedField::fieldId)
        .collect(Collectors.toSet());
  }

  /** A field ID is not enough, because a rollback frees it for a different column. */
  private static boolean isSame(NestedField stored, @Nullable NestedField field) {
    return field != null
        && stored.name().equals(field.name())
        && stored.type().equals(field.type())
        && Objects.equals(stored.initialDefault(), field.initialDefault());
  }

  /**
   * Compares the contents with a source. A data file that may have values for an added column is
   * removed and added again.
   */
  public Changes changesTo(HotDatabaseBuilder.Source source) {
    Set<Integer> retained =
        columnsOf(source.table()).stream()
            .filter(source.columnIds()::contains)
            .collect(Collectors.toSet());
    List<NestedField> addedColumns = without(source.columns(), retained);
    Map<String, Copy> removed = new HashMap<>(files);
    List<DataFile> added = new ArrayList<>();
    List<DataFile> changed = new ArrayList<>();
    for (DataFile file : source.planned().files()) {
      Copy copy = files.get(file.location());
      if (copy == null
          || addedColumns.stream().anyMatch(field -> field.fieldId() <= copy.fieldIdMax())) {
        added.add(file);
        continue;
      }
      removed.remove(file.location());
      if (!copy.deletes().equals(digestOfDeletes(source.planned(), file))) {
        changed.add(file);
      }
    }
    return new Changes(added, changed, removed, addedColumns, without(columns, retained));
  }

  private static List<NestedField> without(List<NestedField> fields, Set<Integer> ids) {
    return fields.stream().filter(field -> !ids.contains(field.fieldId())).toList();
  }

  /** Identifies the delete files of a data file; empty if there are none. */
  static String digestOfDeletes(PlannedTable planned, DataFile file) {
    return planned.deletesOf(file).isEmpty()
        ? ""
        : HexFormat.of()
            .formatHex(Sha256.newDigest().digest(planned.liveRowsKey(file).getBytes(UTF_8)));
  }
}
