package dev.weir.sql;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Quotes identifiers and string literals. The standard forms are valid in DuckDB, PostgreSQL and
 * Trino; a method for a single dialect has the dialect in its name. Stateless.
 */
public final class SqlText {
  private static final Pattern PLAIN_NAME = Pattern.compile("[a-z_][a-z0-9_]*");

  private SqlText() {}

  /** An identifier in double quotes. */
  public static String name(String name) {
    return quote(name, "\"");
  }

  /** A MySQL identifier, in backticks. */
  public static String mySqlName(String name) {
    return quote(name, "`");
  }

  /** Quoted identifiers, separated by commas. */
  public static String names(List<String> names) {
    return names.stream().map(SqlText::name).collect(Collectors.joining(", "));
  }

  /**
   * Formats an identifier for display. It is quoted unless it consists only of lower-case letters,
   * digits and underscores.
   */
  public static String readable(String name) {
    return PLAIN_NAME.matcher(name).matches() ? name : name(name);
  }

  /** The qualified name of a table or view, with every level quoted. */
  public static String table(String[] namespace, String name) {
    List<String> levels = new ArrayList<>(List.of(namespace));
    levels.add(name);
    return levels.stream().map(SqlText::name).collect(Collectors.joining("."));
  }

  /** Like {@link #table(String[], String)}, for a namespace whose levels are joined by dots. */
  public static String table(String namespace, String name) {
    return table(namespace.split("\\."), name);
  }

  /**
   * Formats the dotted name of the namespace or table that a grant applies to. A part of the name
   * is quoted only if it is {@code *} or contains a dot or a double quote.
   */
  public static String grantObject(List<String> levels) {
    return levels.stream()
        .map(
            level ->
                level.equals("*") || level.contains(".") || level.contains("\"")
                    ? name(level)
                    : level)
        .collect(Collectors.joining("."));
  }

  /** A string literal. */
  public static String string(String text) {
    return quote(text, "'");
  }

  /** A PostgreSQL string literal that does not depend on {@code standard_conforming_strings}. */
  public static String postgresString(String text) {
    return "E" + string(text.replace("\\", "\\\\"));
  }

  /** A DuckDB list literal of strings. */
  public static String strings(Collection<String> texts) {
    return texts.stream().map(SqlText::string).collect(Collectors.joining(",", "[", "]"));
  }

  private static String quote(String text, String quote) {
    return quote + text.replace(quote, quote + quote) + quote;
  }
}
