package dev.weir.engine.dialect.function;

import dev.weir.sql.TypeName;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Functions that return PostgreSQL's spelling of a string, a name or a size. Stateless. */
final class TextFunctions {
  private static final Pattern PLAIN_NAME = Pattern.compile("[a-z_][a-z0-9_]*");
  private static final List<String> SIZE_UNITS = List.of("bytes", "kB", "MB", "GB", "TB", "PB");

  /** The keywords of PostgreSQL 15 that {@code pg_get_keywords} does not list as unreserved. */
  private static final Set<String> KEYWORDS =
      Set.of(
          """
          all analyse analyze and any array as asc asymmetric authorization between bigint binary
          bit boolean both case cast char character check coalesce collate collation column
          concurrently constraint create cross current_catalog current_date current_role
          current_schema current_time current_timestamp current_user dec decimal default
          deferrable desc distinct do else end except exists extract false fetch float for
          foreign freeze from full grant greatest group grouping having ilike in initially inner
          inout int integer intersect interval into is isnull join lateral leading least left
          like limit localtime localtimestamp national natural nchar none normalize not notnull
          null nullif numeric offset on only or order out outer overlaps overlay placing position
          precision primary real references returning right row select session_user setof similar
          smallint some substring symmetric table tablesample then time timestamp to trailing
          treat trim true union unique user using values varchar variadic verbose when where
          window with xmlattributes xmlconcat xmlelement xmlexists xmlforest xmlnamespaces
          xmlparse xmlpi xmlroot xmlserialize xmltable"""
              .split("\\s"));

  private TextFunctions() {}

  static String initcap(String text) {
    StringBuilder result = new StringBuilder(text.length());
    boolean inWord = false;
    for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
      int c = text.codePointAt(i);
      result.appendCodePoint(inWord ? Character.toLowerCase(c) : Character.toUpperCase(c));
      inWord = Character.isAlphabetic(c) || Character.isDigit(c);
    }
    return result.toString();
  }

  static String quoteIdentifier(String name) {
    return PLAIN_NAME.matcher(name).matches() && !KEYWORDS.contains(name)
        ? name
        : '"' + name.replace("\"", "\"\"") + '"';
  }

  static String quoteLiteral(String text) {
    return (text.contains("\\") ? "E'" : "'") + text.replace("'", "''").replace("\\", "\\\\") + "'";
  }

  /** Uses the smallest unit in which the rounded size is below 10,240. */
  static String prettySize(long bytes) {
    int unit = 0;
    BigDecimal size = BigDecimal.valueOf(bytes);
    while (unit < SIZE_UNITS.size() - 1 && size.abs().doubleValue() >= 10_239.5) {
      size = size.divide(BigDecimal.valueOf(1024), MathContext.DECIMAL128);
      unit++;
    }
    return size.setScale(0, RoundingMode.HALF_UP) + " " + SIZE_UNITS.get(unit);
  }

  /** Returns PostgreSQL's name for a type of DuckDB. */
  static String typeName(String engineType) {
    TypeName type = TypeName.parseLenient(engineType);
    String suffix = type.isList() ? "[]" : "";
    while (type.isList()) {
      type = type.member(0);
    }
    return switch (type.kind()) {
          case "VARCHAR", "ENUM" -> "text";
          case "TINYINT", "UTINYINT" -> "smallint";
          case "DECIMAL", "HUGEINT", "UHUGEINT", "UBIGINT" -> "numeric";
          case "FLOAT" -> "real";
          case "DOUBLE" -> "double precision";
          case "BLOB" -> "bytea";
          case "TIME" -> "time without time zone";
          case "TIMESTAMP", "TIMESTAMP_S", "TIMESTAMP_MS", "TIMESTAMP_NS" ->
              "timestamp without time zone";
          case "STRUCT", "TUPLE" -> "record";
          case "NULL", "\"NULL\"" -> "unknown";
          default -> type.kind().toLowerCase(Locale.ROOT);
        }
        + suffix;
  }
}
