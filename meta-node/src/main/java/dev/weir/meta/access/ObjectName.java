package dev.weir.meta.access;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import java.util.ArrayList;
import java.util.List;

/**
 * The object of a grant: everything ({@code *}), a namespace ({@code sales}, {@code sales.eu}) or a
 * relation ({@code sales.orders}). A level that contains a dot or a quote is written in double
 * quotes, as in SQL. A grant on a namespace covers everything below it.
 *
 * @param levels the name parts, outermost first; empty for everything
 */
public record ObjectName(List<String> levels) {

  public ObjectName {
    levels = List.copyOf(levels);
  }

  /**
   * Parses a name as written in a grant.
   *
   * @throws WeirException BAD_REQUEST if a level is empty or a quote is not closed
   */
  public static ObjectName parse(String text) {
    if (text.equals("*")) {
      return new ObjectName(List.of());
    }
    List<String> levels = new ArrayList<>();
    int at = 0;
    while (true) {
      StringBuilder level = new StringBuilder();
      at = readLevel(text, at, level);
      if (level.isEmpty()) {
        throw malformed(text);
      }
      levels.add(level.toString());
      if (at == text.length()) {
        return new ObjectName(levels);
      }
      if (text.charAt(at) != '.') {
        throw malformed(text);
      }
      at++;
    }
  }

  private static int readLevel(String text, int from, StringBuilder level) {
    if (from < text.length() && text.charAt(from) == '"') {
      Token quoted = new SqlLexer(text, from).next();
      if (quoted.kind() != Token.Kind.QUOTED_NAME) {
        throw malformed(text);
      }
      level.append(quoted.value());
      return quoted.end();
    }
    int end = text.indexOf('.', from);
    int stop = end < 0 ? text.length() : end;
    level.append(text, from, stop);
    if (level.indexOf("\"") >= 0) {
      throw malformed(text);
    }
    return stop;
  }

  private static WeirException malformed(String text) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "the object of a grant must be *, namespace or namespace.table, not '" + text + "'",
        "Quote a name that contains a dot: sales.\"a.b\".");
  }

  /** Formats the name in the syntax that {@link #parse} accepts. */
  public String text() {
    return levels.isEmpty() ? "*" : SqlText.grantObject(levels);
  }

  /** Returns whether a grant on this name covers the namespace or relation {@code object}. */
  public boolean covers(List<String> object) {
    return levels.size() <= object.size() && object.subList(0, levels.size()).equals(levels);
  }

  /**
   * Returns whether this name is inside {@code namespace}, so that a grant on it makes the
   * namespace visible.
   */
  public boolean isInside(List<String> namespace) {
    return namespace.size() < levels.size()
        && levels.subList(0, namespace.size()).equals(namespace);
  }
}
