package dev.weir.engine.trino.access;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.RelationName;
import java.util.Arrays;
import java.util.Locale;

/**
 * The name of a table in Trino, which converts all names to lower case.
 *
 * @param schema the levels of the namespace, joined with dots
 */
record TrinoName(String schema, String table) {
  /**
   * Returns the name under which Trino both authorizes and loads a table.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED if Trino would load another table under this
   *     name, without that table's policy
   */
  static TrinoName of(RelationName name) {
    // Trino reads "t$files" as metadata of t, and trims the levels of a namespace.
    boolean altered =
        name.name().contains("$")
            || Arrays.stream(name.namespace().split("\\.", -1))
                .anyMatch(level -> level.isEmpty() || hasOuterSpace(level));
    if (altered) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "Trino cannot read the table "
              + name
              + ", because its name contains $ or its namespace starts or ends with a space",
          "Rename the table, or run the query on a native cluster.");
    }
    return new TrinoName(fold(name.namespace()), fold(name.name()));
  }

  /** Converts an identifier to lower case as Trino does. */
  static String fold(String identifier) {
    return identifier.toLowerCase(Locale.ENGLISH);
  }

  private static boolean hasOuterSpace(String level) {
    return isSpace(level.charAt(0)) || isSpace(level.charAt(level.length() - 1));
  }

  private static boolean isSpace(char c) {
    return Character.isSpaceChar(c) || Character.isISOControl(c);
  }
}
