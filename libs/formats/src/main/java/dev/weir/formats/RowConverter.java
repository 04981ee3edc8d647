package dev.weir.formats;

import dev.weir.contracts.query.FileOption;
import dev.weir.contracts.query.FilePreview.FileNote;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts rows to a canonical form that DuckDB casts unambiguously, and records the first value of
 * each column that loses precision. Not thread-safe.
 */
final class RowConverter {
  /**
   * The reason a row cannot be read.
   *
   * @param column empty if the fault concerns the whole row
   */
  record Fault(String column, String reason) {}

  private final List<String> names;
  private final List<ColumnFormat> formats;
  private final TextOptions options;
  private final @Nullable String[] values;
  private final Map<Integer, FileNote> losses = new TreeMap<>();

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
      return new Fault("", fault);
    }
    for (int i = 0; i < values.length; i++) {
      ColumnFormat format = formats.get(i);
      String text = valueOrNull(rows, i, format);
      String read = text == null ? null : format.read(text);
      values[i] = read;
      if (text == null) {
        continue;
      }
      if (read == null) {
        return new Fault(names.get(i), FileNotes.quoted(text) + " is not a valid " + format.type());
      }
      String loss = losses.containsKey(i) ? null : format.describeLoss(text, read);
      if (loss != null) {
        String place = FileNotes.positionPrefix(rows.row().line(), names.get(i));
        losses.put(i, FileNotes.warning(place + FileNotes.quoted(text) + " " + loss, null));
      }
    }
    return null;
  }

  /** Returns the values of the last converted row. The next conversion overwrites them. */
  List<@Nullable String> values() {
    return Arrays.asList(values);
  }

  List<FileNote> losses() {
    return List.copyOf(losses.values());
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
  private @Nullable String valueOrNull(DataRows rows, int index, ColumnFormat format) {
    if (rows.row().isMissing(index)) {
      return null;
    }
    String stripped = rows.strippedValue(index);
    if (options.missing().contains(stripped) || (stripped.isEmpty() && !format.keepsEmpty())) {
      return null;
    }
    return format.isText() ? rows.row().value(index) : stripped;
  }
}
