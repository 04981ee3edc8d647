package dev.weir.formats;

import dev.weir.formats.source.RowCursor;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@link RowFile#copy}, written while a JSON file is profiled, so that the file is
 * parsed only once. It assumes that no value needs conversion, which is known only afterwards, and
 * is abandoned unless all blocks have the same keys in the same order. Only {@link #encode} is
 * thread-safe.
 */
final class SpeculativeCopy {
  /** The {@link ValueTraits} that make a conversion likely. */
  static final int CONVERTED_TRAITS = ValueTraits.DECLARED_NULL | ValueTraits.JSON_NESTED;

  private final Path path;
  private volatile boolean abandoned;
  private @Nullable List<String> names;
  private int longestRow;

  /** The rows of a block, still without row and line numbers, and the end position of each. */
  @SuppressWarnings("ArrayRecordComponent")
  record Encoded(CsvBuffer values, int[] ends) {}

  SpeculativeCopy(Path path) {
    this.path = path;
  }

  /** Returns null if the copy has been or must be abandoned. */
  @Nullable Encoded encode(RowBlock rows) {
    if (abandoned) {
      return null;
    }
    ValueVector[] columns = rows.columns(List.copyOf(rows.names()));
    CsvBuffer values = new CsvBuffer(rows.bytes().length / 2);
    int[] ends = new int[rows.rowCount()];
    try {
      for (int row = 0; row < ends.length; row++) {
        encodeRow(rows.bytes(), columns, row, values);
        ends[row] = values.length();
      }
    } catch (NotCleanException tooLarge) {
      return null;
    }
    return new Encoded(values, ends);
  }

  private static void encodeRow(byte[] bytes, ValueVector[] columns, int row, CsvBuffer out)
      throws NotCleanException {
    for (ValueVector column : columns) {
      switch (column.kind(row)) {
        case ValueVector.MISSING -> out.addNull();
        case ValueVector.NUMBER -> out.addRaw(bytes, column.start(row), column.end(row));
        default -> out.addQuoted(bytes, column.start(row), column.end(row));
      }
    }
  }

  /**
   * Writes the next block of the file.
   *
   * @param encoded null to abandon the copy
   */
  void append(RowBlock rows, @Nullable Encoded encoded, CleanFile.Block block) {
    List<String> keys = List.copyOf(rows.names());
    if (abandoned || encoded == null || (names != null && !names.equals(keys))) {
      abandoned = true;
      return;
    }
    StandardOpenOption mode =
        names == null ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.APPEND;
    names = keys;
    try (OutputStream file = Files.newOutputStream(path, StandardOpenOption.CREATE, mode)) {
      int[] ends = encoded.ends();
      CsvBuffer out = new CsvBuffer(encoded.values().length() * 5 / 4);
      RowCursor cursor = rows.cursor(List.of(), block.firstLine());
      for (int row = 0; cursor.next(); row++) {
        out.startRow(block.firstRow() + row, cursor.line());
        out.addValues(encoded.values(), row == 0 ? 0 : ends[row - 1], ends[row]);
        out.endRow();
      }
      out.writeTo(file);
      longestRow = Math.max(longestRow, out.longestRow());
    } catch (IOException failure) {
      // The regular copy writes the same file, and reports the failure if it persists.
      abandoned = true;
    }
  }

  /** Returns whether {@code target} has every block that was appended. */
  boolean isComplete(Path target) {
    return !abandoned && path.equals(target);
  }

  int longestRow() {
    return longestRow;
  }
}
