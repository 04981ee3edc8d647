package dev.weir.database;

import java.util.List;

/**
 * The last change of what a dashboard, notebook or report executes.
 *
 * @param userIds the users who made it; several if concurrent edits were saved together
 * @param epochMillis when it was saved
 */
public record Authorship(List<String> userIds, long epochMillis) {
  public Authorship {
    userIds = List.copyOf(userIds);
  }
}
