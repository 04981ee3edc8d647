package dev.weir.engine.write.source;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The values by which an error identifies a row, such as a primary key that occurs twice.
 *
 * @param values the value of each key column, cast to VARCHAR by DuckDB
 */
public record DuplicateKey(List<String> columns, List<String> values) {

  /**
   * Attached as the cause of an error that quotes the key, so that a file load can report the lines
   * that contain it, and {@link HiddenValues} can remove it.
   */
  public static final class Found extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient DuplicateKey key;

    public Found(DuplicateKey key) {
      super(null, null, false, false);
      this.key = key;
    }

    public DuplicateKey key() {
      return key;
    }
  }

  @Override
  public String toString() {
    return format(column -> false);
  }

  String format(Predicate<String> hidden) {
    return IntStream.range(0, columns.size())
        .mapToObj(
            i ->
                columns.get(i) + " = " + (hidden.test(columns.get(i)) ? "(hidden)" : values.get(i)))
        .collect(Collectors.joining(", "));
  }
}
