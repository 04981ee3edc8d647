package dev.weir.database.content;

import dev.weir.contracts.caller.Caller;
import dev.weir.database.identity.ObjectId;
import java.util.List;

/**
 * A user's ordered list of dashboards, notebooks, models and tables.
 *
 * @param items in order, including deleted objects
 */
public record StoredList(
    String id,
    String title,
    String description,
    String ownerId,
    Sharing sharing,
    List<ObjectId> items) {

  public boolean mayRead(Caller caller) {
    return caller.isAdminOr(ownerId) || sharing.allowsReading(caller);
  }

  public boolean mayEdit(Caller caller) {
    return caller.isAdminOr(ownerId) || sharing.allowsEditing(caller);
  }
}
