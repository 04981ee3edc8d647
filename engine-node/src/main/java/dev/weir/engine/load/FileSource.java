package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.write.MappedSource;
import dev.weir.engine.write.SqlFailures;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.function.Function;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/** Rows of a file. What cannot be read is told by its row and column. */
final class FileSource extends MappedSource {
  /**
   * @param typeOf type that a column of the file is read as
   * @param folder whose disk the files are written to
   */
  FileSource(
      DuckDBConnection connection,
      FileReader reader,
      Function<String, @Nullable String> typeOf,
      Map<String, Column> columns,
      boolean keyIsUnique,
      Path file,
      Path folder)
      throws SQLException, InterruptedException {
    super(
        connection,
        reader.relation(typeOf),
        reader.place(),
        columns,
        keyIsUnique,
        failure -> otherwise(file, folder, failure),
        () -> {});
  }

  private static WeirException otherwise(Path file, Path folder, SQLException failure) {
    WeirException general = SqlFailures.of(failure, folder);
    return switch (general.code()) {
      case DISK_FULL, OUT_OF_MEMORY, CANCELLED -> general;
      default -> unreadable(file, failure);
    };
  }

  /** The file is not what it claims to be. */
  static WeirException unreadable(Path file, SQLException failure) {
    String message =
        SqlFailures.messageOf(failure).replace(file.toString(), String.valueOf(file.getFileName()));
    return new WeirException(
        ErrorCode.BAD_INPUT_FILE,
        "the file cannot be read: " + message,
        "Nothing was loaded. Is it whole, and of the format that it was sent as?",
        failure);
  }
}
