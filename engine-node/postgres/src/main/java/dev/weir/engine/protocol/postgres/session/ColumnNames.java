package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.protocol.postgres.type.PgColumn;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Compares a result's column names with those that a client has cached. Rows carry no names, so a
 * table whose columns were reordered would otherwise deliver values under the wrong names.
 */
final class ColumnNames {
  /** The name of an expression with a parameter or a subquery, whose text Weir rewrites. */
  private static final Pattern REWRITTEN = Pattern.compile("\\$\\d|SELECT ");

  /** In PostgreSQL's dialect, a parameter has this name unless the port casts it to its type. */
  private static final String UNNAMED = "?column?";

  private ColumnNames() {}

  static boolean match(List<PgColumn> described, List<PgColumn> actual) {
    if (described.size() != actual.size()) {
      return false;
    }
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < actual.size(); i++) {
      String expected = described.get(i).name();
      String name = actual.get(i).name();
      // A description may add a number to a name that it has already used.
      boolean repeated = seen.contains(name.toLowerCase(Locale.ROOT));
      seen.add(expected.toLowerCase(Locale.ROOT));
      boolean same = repeated ? expected.startsWith(name) : expected.equals(name);
      boolean unnamed = expected.equals(UNNAMED) || name.equals(UNNAMED);
      if (!same
          && !unnamed
          && !(REWRITTEN.matcher(expected).find() && REWRITTEN.matcher(name).find())) {
        return false;
      }
    }
    return true;
  }
}
