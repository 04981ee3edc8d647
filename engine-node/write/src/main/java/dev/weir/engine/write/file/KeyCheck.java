package dev.weir.engine.write.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.write.source.DuplicateKey;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;

/** Checks rows against the primary key and NOT NULL constraints of their table. */
public final class KeyCheck {

  private KeyCheck() {}

  /** Returns the first key or NOT NULL column that contains nulls. */
  public static Optional<Types.NestedField> columnWithNulls(
      List<WrittenFile> files, TableLayout layout) {
    return layout.schema().columns().stream()
        .filter(field -> field.isRequired() || layout.isKey(field) || field.type().isNestedType())
        .filter(
            field ->
                files.stream()
                    .map(file -> file.fields().get(field.fieldId()))
                    .anyMatch(statistics -> statistics != null && statistics.nulls() > 0))
        .findFirst();
  }

  public static WeirException nullValue(Types.NestedField field, boolean key, long row) {
    String where = row > 0 ? "row " + row + " has" : "a row has";
    return key
        ? new WeirException(
            ErrorCode.PRIMARY_KEY_NULL,
            where + " no value in " + field.name() + ", which is part of the primary key",
            "Provide a value for each primary key column in every row; nothing was written.")
        : new WeirException(
            ErrorCode.NULL_NOT_ALLOWED,
            where
                + " no value in "
                + field.name()
                + (NestedNulls.hasRequiredMembers(field)
                    ? " or in a part of it that is NOT NULL"
                    : ", which is NOT NULL"),
            "Provide a value for each NOT NULL column in every row; nothing was written.");
  }

  /**
   * Finds a duplicate key in the files of one write. If they are sorted by the key, equal keys are
   * adjacent and one streaming pass is enough. Otherwise, the keys are sorted first.
   */
  public static Optional<DuplicateKey> duplicateWithin(
      CancellableSqlRunner run,
      DuckDBConnection connection,
      List<WrittenFile> files,
      List<String> key)
      throws SQLException, InterruptedException {
    String order =
        files.stream().allMatch(file -> startsWithKey(file.orderBy(), key))
            ? ""
            : "ORDER BY " + SqlText.names(key);
    String columns =
        IntStream.range(0, key.size())
            .mapToObj(
                i -> {
                  String name = SqlText.name(key.get(i));
                  return name + " AS k" + i + ", lag(" + name + ") OVER (" + order + ") AS p" + i;
                })
            .collect(Collectors.joining(", "));
    String same =
        IntStream.range(0, key.size())
            .mapToObj(i -> "k" + i + " = p" + i)
            .collect(Collectors.joining(" AND "));
    String keys =
        IntStream.range(0, key.size()).mapToObj(i -> "k" + i).collect(Collectors.joining(", "));
    String paths =
        files.stream()
            .map(file -> SqlText.string(file.path().toString()))
            .collect(Collectors.joining(", "));
    return first(
        run,
        connection,
        "SELECT "
            + keys
            + " FROM (SELECT "
            + columns
            + " FROM read_parquet(["
            + paths
            + "])) WHERE "
            + same
            + " LIMIT 1",
        key);
  }

  private static boolean startsWithKey(List<String> orderBy, List<String> key) {
    return orderBy.size() >= key.size()
        && IntStream.range(0, key.size())
            .allMatch(i -> (orderBy.get(i) + " ").startsWith(SqlText.name(key.get(i)) + " "));
  }

  /** Returns the first key that the query yields, if any. */
  static Optional<DuplicateKey> first(
      CancellableSqlRunner run, DuckDBConnection connection, String query, List<String> key)
      throws SQLException, InterruptedException {
    return run.query(
        connection,
        "SELECT CAST(COLUMNS(*) AS VARCHAR) FROM (" + query + ")",
        rows -> firstKey(rows, key));
  }

  public static WeirException duplicate(DuplicateKey key, boolean inTable) {
    return new WeirException(
        ErrorCode.PRIMARY_KEY_DUPLICATE,
        inTable
            ? "the table already has a row with the key " + key
            : "two of the rows have the key " + key,
        inTable
            ? "Nothing was written. To replace rows, use INSERT OR REPLACE or COPY … "
                + "(ON_CONFLICT replace)."
            : "Nothing was written. Remove the duplicate row, or add columns to the primary key.",
        new DuplicateKey.Found(key));
  }

  private static Optional<DuplicateKey> firstKey(ResultSet rows, List<String> key)
      throws SQLException {
    if (!rows.next()) {
      return Optional.empty();
    }
    List<String> values = new ArrayList<>();
    for (int i = 0; i < key.size(); i++) {
      values.add(String.valueOf(rows.getString(i + 1)));
    }
    return Optional.of(new DuplicateKey(key, values));
  }
}
