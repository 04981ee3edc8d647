package dev.weir.database.content;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import java.util.List;

/**
 * The authors and time of the last change to the parts of a dashboard, notebook or report that are
 * executed, such as its queries.
 *
 * @param userIds the users who made the change, and the earlier authors whose work may remain
 * @param epochMillis when the change was saved
 */
public record Authorship(List<String> userIds, long epochMillis) {
  public Authorship {
    userIds = List.copyOf(userIds);
  }

  /** Returns the caller for a query of the content: the authors limit unattended work. */
  public Caller limit(Caller caller) {
    return caller.unattended()
        ? caller.withLimits(
            userIds.stream()
                .filter(id -> !id.equals(caller.id()) && !id.equals(Ids.BUILT_IN_ADMIN))
                .toList())
        : caller;
  }
}
