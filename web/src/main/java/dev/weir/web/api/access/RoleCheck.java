package dev.weir.web.api.access;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking a role.
 *
 * @param grants one entry for each grant of the request, in the same order
 * @param openTables the base tables of models that the row filters leave open
 */
public record RoleCheck(List<GrantCheck> grants, List<OpenBaseTable> openTables) {
  /**
   * The result for one grant.
   *
   * @param problems errors that would make the members' queries fail
   * @param warnings valid settings that probably do not have the intended effect
   * @param visibleRows the rows that pass the row filter; null if they were not counted
   * @param totalRows the rows of the table; null if they were not counted
   */
  public record GrantCheck(
      List<String> problems,
      List<String> warnings,
      @Nullable Long visibleRows,
      @Nullable Long totalRows) {}
}
