package dev.weir.formats;

import dev.weir.contracts.upload.FileOption;
import dev.weir.formats.source.FileNotes;
import dev.weir.formats.source.RowCursor;
import dev.weir.formats.source.TextOptions;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts rows to a canonical form that DuckDB casts unambiguously. A value that its column would
 * change is a fault. Not thread-safe.
 */
final class RowConverter {
  /**
   * The reason a row cannot be read.
   *
   * @param column empty if the fault concerns the whole row
   * @param exactType a column type that would store the value; null if there is none
   */
  record Fault(String column, String reason, @Nullable String exactType) {
    Fault(String reason) {
      this("", reason, null);
    }
  }

  private final List<String> names;
  private final List<ColumnFormat> formats;
  private final TextOptions options;
  private final @Nullable String[] values;

  RowConverter(List<String> names, List<ColumnFormat> formats, TextOptions options) {
    this.names = names;
    this.formats = formats;
    this.options = options;
    this.values = new String[formats.size()];
  }

  /** Converts the current row into {@link #values}. Returns the fault, or null on success. */
  @Nullable Fault convert(DataRows rows) {
    String fault = rows.fault();
    if (fault != null) {
      return new Fault(fault);
    }
    for (int i = 0; i < values.length; i++) {
      Fault invalid = convert(rows.row(), i, rows.strippedValue(i));
      if (invalid != null) {
        return invalid;
      }
    }
    return null;
  }

  /**
   * Converts one value of the current row.
   *
   * @param stripped see {@link DataRows#strippedValue}
   */
  @Nullable Fault convert(RowCursor row, int index, String stripped) {
    ColumnFormat format = formats.get(index);
    String text = valueOrNull(row, index, stripped, format);
    String read = text == null ? null : format.read(text);
    values[index] = read;
    if (text == null) {
      return null;
    }
    String problem =
        read == null
            ? "is not a valid " + format.type()
            : format.describeLoss(text, read, row instanceof SheetRows && row.isNumber(index));
    return problem == null
        ? null
        : new Fault(
            names.get(index), FileNotes.quoted(text) + " " + problem, format.findExactType(text));
  }

  /** Returns the values of the last converted row. The next conversion overwrites them. */
  List<@Nullable String> values() {
    return Arrays.asList(values);
  }

  /** Returns the option that probably fixes an invalid value, or null. */
  @Nullable String suggestOption(DataRows rows, Fault fault) {
    int index = names.indexOf(fault.column());
    if (index < 0 || !ColumnProfile.isPlaceholder(rows.strippedValue(index))) {
      return null;
    }
    return FileOption.NULL.with(rows.strippedValue(index), options.tool());
  }

  /** Returns the value, stripped unless the column is text, or null if it is missing. */
  private @Nullable String valueOrNull(
      RowCursor row, int index, String stripped, ColumnFormat format) {
    if (row.isMissing(index)) {
      return null;
    }
    if (options.missing().contains(stripped) || (stripped.isEmpty() && !format.keepsEmpty())) {
      return null;
    }
    return format.isText() ? row.value(index) : stripped;
  }
}
