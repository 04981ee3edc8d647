package dev.weir.database;

import java.util.List;

/**
 * The authors and time of the last change to the parts of a dashboard, notebook or report that are
 * executed, such as its queries.
 *
 * @param userIds the users who made the change; several if concurrent edits were saved together
 * @param epochMillis when the change was saved
 */
public record Authorship(List<String> userIds, long epochMillis) {
  public Authorship {
    userIds = List.copyOf(userIds);
  }
}
