package dev.weir.sql;

import java.util.List;
import java.util.Locale;

/**
 * The SQL functions that return the caller's name. They need no parentheses, in which case a column
 * of the same name takes precedence.
 */
public final class UserFunctions {
  public static final List<String> NAMES =
      List.of("current_user", "session_user", "current_role", "user");

  private UserFunctions() {}

  /** Returns whether a name, in any case, is the name of such a function. */
  public static boolean contains(String name) {
    return NAMES.contains(name.toLowerCase(Locale.ROOT));
  }
}
