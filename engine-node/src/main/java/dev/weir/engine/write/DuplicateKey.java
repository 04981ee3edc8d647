package dev.weir.engine.write;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A value of a primary key that occurs twice.
 *
 * @param values of the columns, cast to VARCHAR by the SQL engine
 */
public record DuplicateKey(List<String> columns, List<String> values) {

  /** The cause of a PRIMARY_KEY_DUPLICATE failure, from which a load finds the rows. */
  public static final class Found extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient DuplicateKey key;

    Found(DuplicateKey key) {
      super(null, null, false, false);
      this.key = key;
    }

    public DuplicateKey key() {
      return key;
    }
  }

  @Override
  public String toString() {
    return IntStream.range(0, columns.size())
        .mapToObj(i -> columns.get(i) + " = " + values.get(i))
        .collect(Collectors.joining(", "));
  }
}
