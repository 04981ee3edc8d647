package dev.weir.sql;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The definition of a sequence, with PostgreSQL's defaults and limits. Immutable.
 *
 * @param increment not zero
 * @param cycle whether the sequence continues at one bound after it has reached the other
 */
public record SequenceOptions(
    Width type, long start, long increment, long min, long max, boolean cycle) {
  /** The integer types that limit the bounds. */
  public enum Width {
    SMALLINT(Short.MAX_VALUE),
    INTEGER(Integer.MAX_VALUE),
    BIGINT(Long.MAX_VALUE);

    private final long max;

    Width(long max) {
      this.max = max;
    }

    long max() {
      return max;
    }

    long min() {
      return -max - 1;
    }
  }

  /**
   * Consumes the options of CREATE SEQUENCE. CACHE is accepted, because it only permits gaps.
   *
   * @throws SqlSyntaxException if an option is unknown or repeated, or contradicts another
   */
  public static SequenceOptions read(TokenCursor reader) {
    Token first = reader.peek();
    Set<String> seen = new HashSet<>();
    Map<String, Long> numbers = new HashMap<>();
    Width type = Width.BIGINT;
    boolean cycle = false;
    while (!reader.atEnd() && !reader.peek().isWord("OWNED")) {
      boolean negated = reader.accept("NO");
      String option =
          negated
              ? reader.expectOneOf("MINVALUE", "MAXVALUE", "CYCLE")
              : reader.expectOneOf(
                  "AS", "START", "INCREMENT", "MINVALUE", "MAXVALUE", "CACHE", "CYCLE");
      if (!seen.add(option)) {
        throw reader.error(reader.previous(), option + " is specified twice", "Remove one.");
      }
      if (option.equals("AS")) {
        type = readType(reader);
      } else if (option.equals("CYCLE")) {
        cycle = !negated;
      } else if (!negated) {
        reader.accept(option.equals("INCREMENT") ? "BY" : "WITH");
        numbers.put(option, readInteger(reader));
      }
    }
    SequenceOptions options = withDefaults(type, numbers, cycle);
    if (!options.isValid() || numbers.getOrDefault("CACHE", 1L) < 1) {
      throw reader.error(
          first,
          "the options of the sequence are invalid: " + options.sql(),
          "Use an INCREMENT other than 0, a positive CACHE, MINVALUE below MAXVALUE within the type, and START between them.");
    }
    return options;
  }

  private static SequenceOptions withDefaults(Width type, Map<String, Long> given, boolean cycle) {
    long increment = given.getOrDefault("INCREMENT", 1L);
    long min = given.getOrDefault("MINVALUE", increment < 0 ? type.min() : 1);
    long max = given.getOrDefault("MAXVALUE", increment < 0 ? -1 : type.max());
    return new SequenceOptions(
        type, given.getOrDefault("START", increment < 0 ? max : min), increment, min, max, cycle);
  }

  private boolean isValid() {
    return increment != 0 && type.min() <= min && min < max && max <= type.max() && contains(start);
  }

  private static Width readType(TokenCursor reader) {
    return switch (reader.expectOneOf(
        "SMALLINT", "INTEGER", "BIGINT", "INT", "INT2", "INT4", "INT8")) {
      case "SMALLINT", "INT2" -> Width.SMALLINT;
      case "BIGINT", "INT8" -> Width.BIGINT;
      default -> Width.INTEGER;
    };
  }

  /** Consumes a signed 64-bit integer. */
  public static long readInteger(TokenCursor reader) {
    String sign = !reader.accept('+') && reader.accept('-') ? "-" : "";
    String digits = reader.peek().text();
    if (!digits.matches("\\d{1,19}") || new BigInteger(sign + digits).bitLength() >= Long.SIZE) {
      throw reader.unexpected("a 64-bit integer");
    }
    return Long.parseLong(sign + reader.next().text());
  }

  /** Returns the query of the view that stores the sequence. */
  public String storedQuery() {
    return "SELECT " + SqlText.string(sql());
  }

  /** Reads a {@link #storedQuery}; empty if an Iceberg client has stored any other query. */
  public static Optional<SequenceOptions> findStored(String query) {
    try {
      TokenCursor reader = new TokenCursor(query);
      reader.expect("SELECT");
      return Optional.of(read(new TokenCursor(reader.string("the options"))));
    } catch (SqlSyntaxException invalid) {
      return Optional.empty();
    }
  }

  /** Returns the options as CREATE SEQUENCE takes them. */
  public String sql() {
    return "AS %s START WITH %s INCREMENT BY %s MINVALUE %s MAXVALUE %s %s"
        .formatted(type, start, increment, min, max, cycle ? "CYCLE" : "NO CYCLE");
  }

  public boolean contains(long value) {
    return min <= value && value <= max;
  }

  /** Returns the value that follows another; empty if the sequence ends there. */
  public OptionalLong after(long value) {
    long next = value + increment;
    boolean overflows = (next > value) != (increment > 0);
    if (!overflows && contains(next)) {
      return OptionalLong.of(next);
    }
    return cycle ? OptionalLong.of(increment > 0 ? min : max) : OptionalLong.empty();
  }
}
