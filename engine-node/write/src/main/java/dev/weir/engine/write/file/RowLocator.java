package dev.weir.engine.write.file;

import dev.weir.engine.execution.scan.FileRows;
import dev.weir.engine.write.source.DuplicateKey;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import dev.weir.types.SqlTypeNames;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iceberg.types.Types;

/** Finds the positions of rows in data files, reading only the columns that identify them. */
public final class RowLocator {
  private static final String FILE_AND_POSITION = FileRows.FILE + ", " + FileRows.POSITION;
  private static final String LOCATION_AND_POSITION =
      RowPositions.LOCATION + ", " + FileRows.POSITION;

  private final WriteScope scope;
  private final TableLayout layout;

  public RowLocator(WriteScope scope, TableLayout layout) {
    this.scope = scope;
    this.layout = layout;
  }

  /** Returns the name of an identifying column in a relation of wanted rows. */
  public static String keyName(int index) {
    return "weir_key_" + index;
  }

  /** Returns the names of the first {@code count} identifying columns, separated by commas. */
  public static String keyNames(int count) {
    return IntStream.range(0, count)
        .mapToObj(RowLocator::keyName)
        .collect(Collectors.joining(", "));
  }

  /** Returns a select list that renames columns to {@link #keyName}. */
  public static String asKeys(List<String> columns) {
    return IntStream.range(0, columns.size())
        .mapToObj(i -> SqlText.name(columns.get(i)) + " AS " + keyName(i))
        .collect(Collectors.joining(", "));
  }

  /**
   * Finds rows by their identity: every row with one of the primary keys or, in a table without a
   * key, one copy for each wanted row.
   *
   * @param wanted a relation with the {@link TableLayout#identityColumns} named by {@link #keyName}
   */
  public RowPositions find(List<LiveFile> files, String wanted) throws InterruptedException {
    return layout.keyColumns().isEmpty() ? findCopies(files, wanted) : findKeys(files, wanted);
  }

  private RowPositions findKeys(List<LiveFile> files, String wanted) throws InterruptedException {
    return locate(files, layout.keyColumns(), match(layout.keyColumns(), wanted)::rows);
  }

  /**
   * Returns the indexes of the keys that a row in the files has.
   *
   * @param files at least one file
   * @param keys for each column of the key, a string that DuckDB casts to its type
   */
  public BitSet findStored(List<LiveFile> files, List<String> key, List<List<String>> keys)
      throws InterruptedException {
    String names = keyNames(key.size());
    String values =
        IntStream.range(0, key.size())
            .mapToObj(
                i ->
                    "CAST(unnest(%s) AS %s) AS %s"
                        .formatted(
                            SqlText.strings(keys.stream().map(each -> each.get(i)).toList()),
                            SqlTypeNames.of(layout.column(key.get(i)).type()),
                            keyName(i)))
            .collect(Collectors.joining(", "));
    return scope.read(
        files,
        fields(key),
        (connection, rows) -> {
          String numbered = "SELECT unnest(range(" + keys.size() + ")) AS weir_index, " + values;
          String staged = StoredFiles.writtenRelation(List.of(scope.stage(connection, numbered)));
          String wanted = "(SELECT " + names + " FROM " + staged + ")";
          String query =
              "SELECT weir_index FROM %s AS weir_wanted SEMI JOIN (SELECT %s FROM %s) AS weir_found USING (%s)"
                  .formatted(staged, asKeys(key), match(key, wanted).rows(connection, rows), names);
          return scope.run().query(connection, query, RowLocator::indexes);
        });
  }

  private static BitSet indexes(ResultSet rows) throws SQLException {
    BitSet indexes = new BitSet();
    while (rows.next()) {
      indexes.set(rows.getInt(1));
    }
    return indexes;
  }

  /** Finds, for each wanted row, a different stored row that is equal in every column. */
  private RowPositions findCopies(List<LiveFile> files, String wanted) throws InterruptedException {
    return locate(files, allColumns(), match(allColumns(), wanted)::copies);
  }

  /**
   * Returns a row of a table without a key that is wanted more often than it is stored.
   *
   * @param found the result of {@link #find} for the wanted rows; not empty
   */
  public Optional<DuplicateKey> findOverused(
      String wanted, RowPositions found, TableVersion version) throws InterruptedException {
    List<String> columns = allColumns();
    String stored = "SELECT * FROM " + values(found, version, columns);
    String query =
        "(SELECT %s FROM %s EXCEPT ALL %s) INTERSECT %s LIMIT 1"
            .formatted(keyNames(columns.size()), wanted, stored, stored);
    return scope.sql(connection -> KeyCheck.first(scope.run(), connection, query, columns));
  }

  private RowPositions locate(
      List<LiveFile> files, List<String> columns, WriteScope.Reading<String> relation)
      throws InterruptedException {
    if (files.isEmpty()) {
      return RowPositions.NONE;
    }
    return scope.read(
        files,
        fields(columns),
        (connection, rows) -> RowPositions.of(scope, connection, relation.run(connection, rows)));
  }

  private RowMatch match(List<String> columns, String wanted) {
    return new RowMatch(scope, layout, columns, wanted);
  }

  /**
   * Returns one of the wanted primary keys that a row in the files has, ignoring the rows that the
   * write deletes.
   */
  Optional<DuplicateKey> findCollision(List<LiveFile> files, String wanted, RowPositions deleted)
      throws InterruptedException {
    if (files.isEmpty()) {
      return Optional.empty();
    }
    List<String> key = layout.keyColumns();
    return scope.read(
        files,
        fields(key),
        (connection, rows) ->
            KeyCheck.first(
                scope.run(),
                connection,
                "SELECT %s FROM %s ANTI JOIN %s AS weir_deleted USING (%s) LIMIT 1"
                    .formatted(
                        SqlText.names(key),
                        match(key, wanted).rows(connection, rows),
                        deleted.relation(),
                        LOCATION_AND_POSITION),
                key));
  }

  /**
   * Finds rows again that another commit has moved to other files. A row that was also changed or
   * deleted is not found.
   *
   * @param from the version that the positions refer to
   */
  RowPositions findUnchanged(RowPositions positions, TableVersion from, List<LiveFile> to)
      throws InterruptedException {
    return findCopies(to, values(positions, from, allColumns()));
  }

  /** Finds rows in the files that they were copied to without any change. */
  public RowPositions findCopied(RowPositions positions, TableVersion from, List<LiveFile> to)
      throws InterruptedException {
    if (!layout.keyColumns().isEmpty()) {
      RowPositions found = findKeys(to, values(positions, from, layout.keyColumns()));
      // The counts differ only if another engine has written a key twice.
      if (found.rows() == positions.rows()) {
        return found;
      }
    }
    return findUnchanged(positions, from, to);
  }

  /** Stages columns of the rows at the positions, as a relation of wanted rows. */
  String values(RowPositions positions, TableVersion from, List<String> columns)
      throws InterruptedException {
    List<LiveFile> files = positions.files().keySet().stream().map(from::require).toList();
    Path staged =
        scope.read(
            files,
            fields(columns),
            (connection, rows) ->
                scope.stage(
                    connection,
                    "SELECT %s FROM %s SEMI JOIN %s AS weir_wanted USING (%s)"
                        .formatted(
                            keyNames(columns.size()),
                            rows.live(
                                "SELECT %s, %s FROM %s WHERE (%s IN (SELECT %s FROM %s)) IS TRUE"
                                    .formatted(
                                        asKeys(columns),
                                        FILE_AND_POSITION,
                                        rows.withDeletedRows(),
                                        FileRows.POSITION,
                                        FileRows.POSITION,
                                        positions.relation())),
                            positions.relation(),
                            LOCATION_AND_POSITION)));
    return StoredFiles.writtenRelation(List.of(staged));
  }

  /**
   * Returns the rows that are live in the files of {@code before} but not in the same files of
   * {@code after}. These include all live rows of a file that {@code after} does not have.
   */
  public RowPositions removedBetween(TableVersion before, TableVersion after)
      throws InterruptedException {
    RowPositions removed = RowPositions.NONE;
    for (LiveFile file : before.changedSince(after)) {
      LiveFile later = after.find(file.location());
      String query =
          "SELECT %s AS %s, p AS %s FROM (%s EXCEPT %s) AS weir_removed(p)"
              .formatted(
                  SqlText.string(file.location()),
                  RowPositions.LOCATION,
                  FileRows.POSITION,
                  later == null
                      ? "SELECT * FROM range(" + file.file().recordCount() + ")"
                      : scope.deletedPositions(later),
                  scope.deletedPositions(file));
      removed = removed.plus(scope.sql(connection -> RowPositions.stage(scope, connection, query)));
    }
    return removed;
  }

  /** Returns whether any of the positions in the file is deleted. */
  boolean isAnyDeleted(RowPositions positions, LiveFile file) throws InterruptedException {
    String query =
        "%s INTERSECT %s LIMIT 1"
            .formatted(positions.positionsIn(file.location()), scope.deletedPositions(file));
    return scope.sql(connection -> scope.run().query(connection, query, ResultSet::next));
  }

  private List<String> allColumns() {
    return layout.schema().columns().stream().map(Types.NestedField::name).toList();
  }

  private List<Types.NestedField> fields(List<String> columns) {
    return columns.stream().map(layout::column).toList();
  }
}
