package dev.weir.engine.write;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;

/**
 * Checks that the primary keys of the rows changed by an UPDATE or DELETE are unique, both among
 * those rows and within the table.
 */
final class ChangedKeys {
  private ChangedKeys() {}

  /**
   * Returns a filter that covers the key range of the changed rows, expressed in the table's column
   * names.
   */
  static Expression range(
      List<WrittenFile> rows, List<Types.NestedField> oldKey, TableLayout layout) {
    List<Types.NestedField> named = new ArrayList<>();
    for (int i = 0; i < oldKey.size(); i++) {
      Types.NestedField key = oldKey.get(i);
      if (!layout.keyColumns().isEmpty() || hasBounds(rows, key)) {
        named.add(
            Types.NestedField.optional(key.fieldId(), layout.identityColumns().get(i), key.type()));
      }
    }
    return KeyRange.of(rows, named);
  }

  /**
   * Returns whether the column's minimum and maximum cover all its values. They do unless it has
   * nulls, NaNs or a nested type, which a primary key column never has.
   */
  private static boolean hasBounds(List<WrittenFile> rows, Types.NestedField column) {
    return column.type().isPrimitiveType()
        && rows.stream()
            .map(file -> file.fields().get(column.fieldId()))
            .allMatch(found -> found != null && found.nulls() == 0 && found.nans() == 0);
  }

  static void requireUniqueOldKeys(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      List<WrittenFile> rows,
      List<Types.NestedField> oldKey)
      throws SQLException, InterruptedException {
    List<Path> paths = rows.stream().map(WrittenFile::path).toList();
    List<String> names = oldKey.stream().map(Types.NestedField::name).toList();
    Optional<DuplicateKey> duplicate = KeyCheck.duplicateWithin(run, connection, paths, names);
    if (duplicate.isPresent()) {
      throw new WeirException(
          ErrorCode.PRIMARY_KEY_DUPLICATE,
          "the table has two rows with the same key, written by another engine: " + duplicate.get(),
          "Nothing was written. Copy the table first, keeping one row per primary key.");
    }
  }

  /** Checks that no new key collides with another new key or with the key of an unchanged row. */
  static void requireUniqueNewKeys(
      TableWriter writer,
      CancellableSqlRunner run,
      DuckDBConnection connection,
      Table table,
      long snapshotId,
      ChangeStatement statement,
      List<WrittenFile> rows,
      String changes,
      StagedWork work)
      throws SQLException, IOException, InterruptedException {
    TableLayout layout = statement.layout();
    List<Types.NestedField> key = layout.keyColumns().stream().map(layout::column).toList();
    String names = SqlText.names(layout.keyColumns());
    Optional<DuplicateKey> duplicate =
        KeyCheck.first(
            run,
            connection,
            "SELECT " + names + " FROM " + changes + " GROUP BY ALL HAVING count(*) > 1 LIMIT 1",
            layout.keyColumns());
    if (duplicate.isPresent()) {
      throw KeyCheck.duplicate(duplicate.get(), false);
    }
    List<FileScanTask> files = StoredFiles.plan(table, snapshotId, KeyRange.of(rows, key));
    if (files.isEmpty()) {
      return;
    }
    String old =
        "(SELECT "
            + IntStream.range(0, key.size())
                .mapToObj(i -> KeyedRewrite.keyName(i) + " AS " + SqlText.name(key.get(i).name()))
                .collect(Collectors.joining(", "))
            + " FROM "
            + changes
            + ")";
    String unchanged =
        "(SELECT "
            + names
            + " FROM "
            + StoredFiles.relation(table, writer.stored().fetch(table, files, work), key, false)
            + " ANTI JOIN "
            + old
            + " AS weir_old USING ("
            + names
            + "))";
    Optional<DuplicateKey> collision =
        KeyCheck.inBoth(run, connection, changes, unchanged, layout.keyColumns());
    if (collision.isPresent()) {
      throw KeyCheck.duplicate(collision.get(), true);
    }
  }
}
