package dev.weir.formats;

import dev.weir.formats.source.ByteSearch;
import dev.weir.formats.source.RowCursor;
import dev.weir.formats.source.TextOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Implements {@link RowFile#copy} for a clean file, in parallel. Canonical columns are copied as
 * bytes, and the others go through {@link RowConverter}. Used once.
 */
final class BlockCopier {
  private final CleanFile file;
  private final List<String> names;
  private final List<ColumnFormat> formats;
  private final TextOptions options;
  private final Mode[] modes;

  private int longestRow;

  private enum Mode {
    RAW,
    QUOTE,
    CONVERT
  }

  /**
   * @param names the column names for messages
   */
  BlockCopier(CleanFile file, List<String> names, List<ColumnFormat> formats, TextOptions options) {
    this.file = file;
    this.names = names;
    this.formats = formats;
    this.options = options;
    this.modes = new Mode[formats.size()];
    for (int i = 0; i < modes.length; i++) {
      Mode unconverted = formats.get(i).isText() ? Mode.QUOTE : Mode.RAW;
      modes[i] = file.summaries().get(i).isCanonical(formats.get(i)) ? unconverted : Mode.CONVERT;
    }
  }

  /** Writes the rows. Returns false if the sequential reader must overwrite the file instead. */
  boolean tryCopy(Path to) throws IOException {
    try (OutputStream out = Files.newOutputStream(to)) {
      file.pipeline()
          .run(
              this::copy,
              rows -> {
                rows.writeTo(out);
                longestRow = Math.max(longestRow, rows.longestRow());
              });
      return true;
    } catch (NotCleanException notClean) {
      return false;
    }
  }

  boolean convertsValues() {
    return Arrays.asList(modes).contains(Mode.CONVERT);
  }

  int longestRow() {
    return longestRow;
  }

  private CsvBuffer copy(TextBlock text) throws IOException {
    CleanFile.Block block = file.blocks().get(Math.min(text.index(), file.blocks().size() - 1));
    NotCleanException.require(
        block.checksum() == text.checksum()
            && text.last() == (text.index() == file.blocks().size() - 1),
        "the file has changed");
    CsvBuffer out = new CsvBuffer(text.end() + text.end() / 4);
    if (block.csvLines() && !convertsValues()) {
      copyLines(text, block, out);
      return out;
    }
    RowConverter converter = new RowConverter(names, formats, options);
    copyValues(file.pipeline().syntax().parse(text), block, converter, out);
    return out;
  }

  private static void copyLines(TextBlock text, CleanFile.Block block, CsvBuffer out)
      throws NotCleanException {
    byte[] bytes = text.bytes();
    long row = block.firstRow();
    int at = text.start();
    for (long line = block.firstLine(); at < text.end(); line++) {
      int lineFeed = ByteSearch.find(bytes, at, text.end(), '\n');
      int end = lineFeed > at && bytes[lineFeed - 1] == '\r' ? lineFeed - 1 : lineFeed;
      if (end > at) {
        out.startRow(row++, line);
        out.addRaw(bytes, at, end);
        out.endRow();
      }
      at = lineFeed + 1;
    }
  }

  private void copyValues(
      RowBlock rows, CleanFile.Block block, RowConverter converter, CsvBuffer out)
      throws IOException {
    ValueVector[] columns = rows.columns(file.names());
    RowCursor cursor = rows.cursor(file.names(), block.firstLine());
    for (int row = 0; cursor.next(); row++) {
      out.startRow(block.firstRow() + row, cursor.line());
      for (int i = 0; i < columns.length; i++) {
        ValueVector column = columns[i];
        if (column.kind(row) == ValueVector.MISSING) {
          out.addNull();
        } else if (modes[i] == Mode.RAW) {
          out.addRaw(rows.bytes(), column.start(row), column.end(row));
        } else if (modes[i] == Mode.QUOTE) {
          out.addQuoted(rows.bytes(), column.start(row), column.end(row));
        } else {
          NotCleanException.require(
              converter.convert(cursor, i, cursor.value(i).strip()) == null, "a value is invalid");
          out.add(converter.values().get(i));
        }
      }
      out.endRow();
    }
  }
}
