package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.load.reader.RowFile;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Rows of a file that were put aside, kept in the object store as CSV: line, column, reason, text.
 * Not thread-safe.
 */
final class RejectReport implements RowFile.Rejects {
  private static final String FOLDER = "rejects/";

  private static final int SHOWN_MAX = 5;

  private final List<String> first = new ArrayList<>();
  private final Path file;
  private final int rowsMax;
  private @Nullable BufferedWriter out;
  private long count;

  /**
   * @param file where it is until it is kept
   * @param rowsMax beyond it the load is refused
   */
  RejectReport(Path file, int rowsMax) {
    this.file = file;
    this.rowsMax = rowsMax;
  }

  @Override
  public void add(long line, String column, String reason, String row) throws IOException {
    add(null, line, column, reason, row);
  }

  /** Receives the rows of one file. The report of several files has a column with their names. */
  RowFile.Rejects of(LoadFile source) {
    return source.label().isEmpty()
        ? this
        : (line, column, reason, row) -> add(source, line, column, reason, row);
  }

  private void add(@Nullable LoadFile source, long line, String column, String reason, String row)
      throws IOException {
    if (count == rowsMax) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          String.format(
              Locale.ROOT,
              "more than %,d rows cannot be read, the last one in line %d: %s",
              rowsMax,
              line,
              reason),
          "Nothing was loaded. Are the columns and options those of this file?");
    }
    if (out == null) {
      out = Files.newBufferedWriter(file);
      out.write("line,column,reason,text" + (source == null ? "\n" : ",file\n"));
    }
    out.write(line + "," + quoted(column) + "," + quoted(reason) + "," + quoted(row));
    out.write(source == null ? "\n" : "," + quoted(source.name()) + "\n");
    count++;
    if (count <= SHOWN_MAX) {
      first.add(
          (source == null ? "" : source.label())
              + "line "
              + line
              + (column.isEmpty() ? "" : ", column " + column)
              + ": "
              + reason);
    }
  }

  /** What was wrong with the first rows. */
  List<String> first() {
    return List.copyOf(first);
  }

  long count() {
    return count;
  }

  /** Puts it into the store and says its key. */
  String keep(ObjectStore store, String queryId) throws IOException {
    if (out != null) {
      out.close();
    }
    String key = FOLDER + queryId + ".csv";
    store.putFile(key, file, PutCondition.NONE);
    return key;
  }

  private static String quoted(String text) {
    return '"' + text.replace("\"", "\"\"") + '"';
  }
}
