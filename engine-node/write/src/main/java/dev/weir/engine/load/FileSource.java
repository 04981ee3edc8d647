package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.write.source.MappedSource;
import dev.weir.engine.write.table.SqlFailures;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/** The rows of an input file. Conversion errors are reported with their row and column. */
final class FileSource extends MappedSource {
  private final @Nullable String table;

  /**
   * @param typeOf given the name of a column in the file, returns the SQL type to read it as
   * @param table see {@link #existingTable}
   * @param folder the directory that data files are written to, used to detect a full disk
   */
  FileSource(
      DuckDBConnection connection,
      InputFileReader reader,
      Function<String, @Nullable String> typeOf,
      Map<String, Column> columns,
      boolean keyIsUnique,
      @Nullable String table,
      Path file,
      Path folder)
      throws SQLException, InterruptedException {
    super(
        connection,
        reader.relation(typeOf),
        reader.lineExpression(),
        columns,
        keyIsUnique,
        failure -> translate(file, folder, failure),
        () -> {});
    this.table = table;
  }

  @Override
  protected @Nullable String existingTable() {
    return table;
  }

  private static WeirException translate(Path file, Path folder, SQLException failure) {
    WeirException general = SqlFailures.of(failure, folder);
    return switch (general.code()) {
      case DISK_FULL, OUT_OF_MEMORY, CANCELLED -> general;
      default -> unreadable(file, failure);
    };
  }

  /** Returns the error for a file that is corrupt or not in its declared format. */
  static WeirException unreadable(Path file, SQLException failure) {
    // DuckDB reads the file through a link in the staging directory and quotes that path.
    String directory =
        "(?<=[\"'])/[^\"']*/(?=" + Pattern.quote(file.getFileName().toString()) + ")";
    String message = SqlFailures.messageOf(failure).replaceAll(directory, "");
    return new WeirException(
        ErrorCode.BAD_INPUT_FILE,
        "the file cannot be read: " + message,
        "Nothing was loaded. Check that the file is complete and that its format is "
            + "specified correctly.",
        failure);
  }
}
