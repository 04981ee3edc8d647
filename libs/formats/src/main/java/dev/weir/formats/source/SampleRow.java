package dev.weir.formats.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A row from the beginning of a file, used for format detection.
 *
 * @param line the one-based line number where the row starts
 * @param values the unquoted values; empty strings for missing values
 */
public record SampleRow(long line, List<String> values) {
  private static final Pattern RULE = Pattern.compile("[-=_+|*: ]{3,}");

  public static SampleRow of(RowCursor rows) {
    List<String> values = new ArrayList<>(rows.size());
    for (int i = 0; i < rows.size(); i++) {
      values.add(rows.value(i).strip());
    }
    return new SampleRow(rows.line(), values);
  }

  /** Returns this row padded with empty values to {@code width}. */
  public SampleRow padded(int width) {
    List<String> all = new ArrayList<>(values);
    while (all.size() < width) {
      all.add("");
    }
    return new SampleRow(line, all);
  }

  public int size() {
    return values.size();
  }

  /** Returns the number of non-empty values. */
  public int nonEmptyCount() {
    return (int) values.stream().filter(value -> !value.isEmpty()).count();
  }

  /** Returns whether the row is a separator line, such as dashes under a header. */
  public boolean isSeparatorLine() {
    return isSeparatorLine(values);
  }

  static boolean isSeparatorLine(List<String> values) {
    return values.stream().allMatch(value -> RULE.matcher(value).matches());
  }

  /** Returns whether the row is a {@code #} comment, as many tools write above the data. */
  public boolean isComment(int width) {
    String first = values.getFirst();
    // "# of orders" is a column name, where # means "number".
    boolean name = size() == width && first.toLowerCase(Locale.ROOT).startsWith("# of ");
    return first.startsWith("#")
        && !name
        && (size() != width || first.startsWith("# ") || first.startsWith("##"));
  }
}
