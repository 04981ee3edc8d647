package dev.weir.engine.execution.hot;

import dev.weir.engine.execution.duckdb.DeleteBitmap;
import dev.weir.engine.execution.duckdb.LiveRowFunction;
import dev.weir.engine.execution.hot.HotContents.Copy;
import dev.weir.engine.execution.hot.HotDatabaseBuilder.RowsMissingException;
import dev.weir.engine.execution.scan.FieldMapping;
import dev.weir.engine.execution.scan.FileRows;
import dev.weir.sql.SqlText;
import dev.weir.types.SqlTypeNames;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.types.Types.NestedField;

/** The statements that bring a hot tier table to a snapshot. Used for one transaction. */
final class HotTableUpdate {
  private final HotDatabase database;
  private final HotDatabaseBuilder.Source source;
  private final Map<String, DeleteBitmap> deleted;
  private final HotWrite write;
  private final HotContents before;
  private final Map<String, Copy> files;
  private final String key;

  /**
   * @param deleted the deleted rows of the added and changed data files, by location
   */
  HotTableUpdate(
      HotDatabase database,
      HotDatabaseBuilder.Source source,
      Map<String, DeleteBitmap> deleted,
      HotWrite write) {
    this.database = database;
    this.source = source;
    this.deleted = deleted;
    this.write = write;
    this.before = database.contents();
    this.files = new HashMap<>(before.files());
    this.key = SqlText.name(before.header().keyColumn());
  }

  /** Applies the changes and returns the new contents. */
  HotContents apply(HotContents.Changes changes, FileRows rows, List<FileRows.Source> added)
      throws SQLException, IOException {
    alterColumns(changes);
    if (!changes.removed().isEmpty()) {
      deleteFiles(changes.removed().values());
      files.keySet().removeAll(changes.removed().keySet());
    }
    for (DataFile file : changes.changed()) {
      deleteRows(file);
    }
    if (!added.isEmpty()) {
      insert(rows, added);
    }
    HotContents after =
        new HotContents(
            before.header(),
            HotSnapshot.of(source.table()),
            source.columns(),
            files,
            before.nextNumber() + added.size());
    write.execute(
        "CREATE OR REPLACE TABLE %s AS SELECT %s AS json"
            .formatted(database.contentsRelation(), SqlText.string(after.toJson())));
    return after;
  }

  private void alterColumns(HotContents.Changes changes) throws SQLException {
    String alter = "ALTER TABLE " + database.relation();
    for (NestedField field : changes.droppedColumns()) {
      write.execute(alter + " DROP COLUMN " + SqlText.name(field.name()));
    }
    for (NestedField field : changes.addedColumns()) {
      write.execute(
          "%s ADD COLUMN %s %s DEFAULT %s"
              .formatted(
                  alter,
                  SqlText.name(field.name()),
                  SqlTypeNames.of(field.type()),
                  FieldMapping.initialDefault(field)));
    }
  }

  /** The redundant range lets DuckDB skip the row groups of other files. */
  private void deleteFiles(Collection<Copy> copies) throws SQLException {
    write.execute(
        "DELETE FROM %s WHERE %s BETWEEN %s AND %s AND %2$s // %s IN (SELECT unnest(%s))"
            .formatted(
                database.relation(),
                key,
                copies.stream().mapToLong(Copy::firstKey).min().orElseThrow(),
                copies.stream().mapToLong(Copy::lastKey).max().orElseThrow(),
                HotContents.KEYS_PER_FILE,
                copies.stream().map(Copy::number).toList()));
  }

  /** Every remaining row is live, so the expected count proves that no live row is missing. */
  private void deleteRows(DataFile file) throws SQLException, RowsMissingException {
    Copy old = files.get(file.location());
    Copy copy = copyOf(file, old.number(), old.fieldIdMax());
    DeleteBitmap bitmap = deleted.get(file.location());
    long remaining = old.rows();
    if (bitmap != null && copy.rows() <= remaining) {
      String live =
          LiveRowFunction.call(
              Long.toString(bitmap.handle()), key + " & " + (HotContents.KEYS_PER_FILE - 1));
      remaining -=
          write.execute(
              "DELETE FROM %s WHERE %s BETWEEN %s AND %s AND NOT %s"
                  .formatted(database.relation(), key, old.firstKey(), old.lastKey(), live));
    }
    if (remaining != copy.rows()) {
      throw new RowsMissingException();
    }
    files.put(file.location(), copy);
  }

  private void insert(FileRows rows, List<FileRows.Source> added) throws SQLException {
    FileRows.Keyed keyed =
        rows.withKeys(
            added, before.header().keyColumn(), before.nextNumber(), HotContents.KEYS_PER_FILE);
    String columns =
        source.columns().stream()
            .map(field -> SqlText.name(field.name()))
            .collect(Collectors.joining(", "));
    String target =
        before.nextNumber() == 0
            ? "CREATE TABLE " + database.relation() + " AS"
            : "INSERT INTO " + database.relation() + " BY NAME";
    write.execute("%s SELECT %s, %s FROM %s".formatted(target, columns, key, keyed.sql()));
    // A column that is added later may match a name in a file without field IDs.
    boolean byId =
        !before.header().foreign() && added.stream().allMatch(file -> file.names().isEmpty());
    int fieldIdMax = byId ? source.table().metadata().lastColumnId() : Integer.MAX_VALUE;
    long number = before.nextNumber();
    for (DataFile file : keyed.files()) {
      files.put(file.location(), copyOf(file, number++, fieldIdMax));
    }
  }

  private Copy copyOf(DataFile file, long number, int fieldIdMax) {
    DeleteBitmap bitmap = deleted.get(file.location());
    return new Copy(
        number,
        HotContents.digestOfDeletes(source.planned(), file),
        file.recordCount() - (bitmap == null ? 0 : bitmap.count()),
        fieldIdMax);
  }
}
