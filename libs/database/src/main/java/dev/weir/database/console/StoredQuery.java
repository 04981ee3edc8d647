package dev.weir.database.console;

import dev.weir.contracts.caller.Caller;
import dev.weir.database.content.Sharing;
import org.jspecify.annotations.Nullable;

/**
 * A query that a user saved in the SQL console.
 *
 * @param tenant the owning tenant
 * @param id unique within the tenant
 * @param title the display title
 * @param statement one or more SQL statements
 * @param parameters the inputs of its named parameters as JSON; null if there are none
 * @param owner ID of the user who first saved it
 * @param sharing the other users who may view and edit it
 * @param updatedEpochMillis time of the last change
 */
public record StoredQuery(
    String tenant,
    String id,
    String title,
    String statement,
    @Nullable String parameters,
    String owner,
    Sharing sharing,
    long updatedEpochMillis) {
  /** Returns whether all users can see it. */
  public boolean shared() {
    return sharing.audience() == Sharing.Audience.EVERYONE;
  }

  /** Returns whether it is listed for the caller. Administrators can also open unlisted queries. */
  public boolean isListedFor(Caller caller) {
    return caller.id().equals(owner) || sharing.allowsReading(caller);
  }

  /** Returns whether the caller may change its title and SQL. */
  public boolean mayEdit(Caller caller) {
    return caller.isAdminOr(owner) || sharing.allowsEditing(caller);
  }
}
