package dev.weir.engine.analyzer.parse;

import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.SqlText;
import dev.weir.sql.TokenCursor;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The first argument of a sequence function. Immutable.
 *
 * @param path the name of the sequence, or of the table if there is a column
 * @param column the column whose sequence is meant, as in {@code pg_get_serial_sequence}; or null
 */
public record SequenceReference(List<String> path, @Nullable String column) {
  /** Separates a table from its column. It cannot occur in a valid name outside quotes. */
  static final String COLUMN = " COLUMN ";

  private static final int LENGTH_MAX = 2_000;

  /** Parses a name as it is written in SQL; empty if it is malformed. */
  public static Optional<SequenceReference> find(String text) {
    if (text.length() > LENGTH_MAX) {
      return Optional.empty();
    }
    try {
      TokenCursor reader = new TokenCursor(text);
      List<String> path = reader.levels("the name of a sequence");
      String rest = text.substring(reader.previous().end());
      if (rest.startsWith(COLUMN)) {
        return Optional.of(new SequenceReference(path, rest.substring(COLUMN.length())));
      }
      return rest.isBlank() ? Optional.of(new SequenceReference(path, null)) : Optional.empty();
    } catch (SqlSyntaxException malformed) {
      return Optional.empty();
    }
  }

  /** Returns a copy whose namespace is mapped, if it has exactly one level. */
  public SequenceReference mapNamespace(UnaryOperator<String> mapping) {
    return path.size() == 2
        ? new SequenceReference(List.of(mapping.apply(path.getFirst()), path.getLast()), column)
        : this;
  }

  /** Returns a copy in the namespace, unless the name has one. */
  public SequenceReference qualify(String namespace) {
    return path.size() > 1
        ? this
        : new SequenceReference(
            Stream.concat(Stream.of(namespace.split("\\.", -1)), path.stream()).toList(), column);
  }

  /** Returns the text that {@link #find} parses. */
  public String text() {
    return path.stream()
        .map(level -> level.matches("[a-z_][a-z0-9_]*") ? level : SqlText.name(level))
        .collect(Collectors.joining(".", "", column == null ? "" : COLUMN + column));
  }
}
