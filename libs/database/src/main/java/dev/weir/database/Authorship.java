package dev.weir.database;

import java.util.List;

/**
 * The last change to the executable content of a dashboard, notebook or report.
 *
 * @param userIds the users who made the change; several if concurrent edits were saved together
 * @param epochMillis when the change was saved
 */
public record Authorship(List<String> userIds, long epochMillis) {
  public Authorship {
    userIds = List.copyOf(userIds);
  }
}
