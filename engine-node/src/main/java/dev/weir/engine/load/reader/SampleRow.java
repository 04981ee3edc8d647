package dev.weir.engine.load.reader;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * One of the first rows of a file.
 *
 * @param line in which it begins, from 1
 * @param values without their quotes; empty when there is nothing
 */
record SampleRow(long line, List<String> values) {
  private static final Pattern RULE = Pattern.compile("[-=_+|*: ]{3,}");

  static SampleRow of(Rows rows) {
    List<String> values = new ArrayList<>(rows.size());
    for (int i = 0; i < rows.size(); i++) {
      values.add(rows.value(i).strip());
    }
    return new SampleRow(rows.line(), values);
  }

  /** The same with empty values at its end. */
  SampleRow widened(int width) {
    List<String> all = new ArrayList<>(values);
    while (all.size() < width) {
      all.add("");
    }
    return new SampleRow(line, all);
  }

  int size() {
    return values.size();
  }

  /** Number of values that are not empty. */
  int filled() {
    return (int) values.stream().filter(value -> !value.isEmpty()).count();
  }

  /** Whether it is a line that is drawn below a heading. */
  boolean isRule() {
    return isRule(values);
  }

  static boolean isRule(List<String> values) {
    return values.stream().allMatch(value -> RULE.matcher(value).matches());
  }

  /** Whether it is a remark, as many programs write them above the data. */
  boolean isRemark(int width) {
    String first = values.getFirst();
    // "# of orders" is a name: there the sign stands for "number".
    boolean name = size() == width && first.toLowerCase(Locale.ROOT).startsWith("# of ");
    return first.startsWith("#")
        && !name
        && (size() != width || first.startsWith("# ") || first.startsWith("##"));
  }
}
