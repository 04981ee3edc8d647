package dev.weir.sql;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The definition of an identity or SERIAL column. Its {@link #sql} text is stored as the column's
 * default. Immutable.
 *
 * @param always whether statements may not give values
 * @param increment not zero
 */
public record Identity(boolean always, long start, long increment) {
  /** The definition that the SERIAL types stand for. */
  public static final Identity SERIAL = new Identity(false, 1, 1);

  private static final Pattern STORED =
      Pattern.compile(
          "GENERATED (ALWAYS|BY DEFAULT) AS IDENTITY \\(START WITH (-?\\d{1,18}) INCREMENT BY (-?[1-9]\\d{0,17})\\)");

  /** Returns the definition that a stored default holds, if any. */
  public static Optional<Identity> find(@Nullable String defaultSql) {
    return Optional.ofNullable(defaultSql)
        .map(STORED::matcher)
        .filter(Matcher::matches)
        .map(
            parts ->
                new Identity(
                    parts.group(1).equals("ALWAYS"),
                    Long.parseLong(parts.group(2)),
                    Long.parseLong(parts.group(3))));
  }

  /** Returns the clause of a column definition. */
  public String sql() {
    return "GENERATED %s AS IDENTITY (START WITH %s INCREMENT BY %s)"
        .formatted(always ? "ALWAYS" : "BY DEFAULT", start, increment);
  }
}
