package dev.weir.content;

import dev.weir.database.content.Sharing;
import java.util.ArrayList;
import java.util.List;

/** Describes a change of an object's sharing for the audit log. Pure functions. */
public final class SharingChange {
  private SharingChange() {}

  /** Returns the object's label, followed by the recipients that gain or lose access. */
  public static String describe(String label, Sharing before, Sharing after) {
    List<String> changes = new ArrayList<>();
    boolean everyone = after.audience() == Sharing.Audience.EVERYONE;
    if (everyone != (before.audience() == Sharing.Audience.EVERYONE)) {
      changes.add(everyone ? "visible to everyone" : "private");
    }
    for (Sharing.Grant grant : after.grants()) {
      if (!before.grants().contains(grant)) {
        changes.add(recipient(grant) + (grant.editor() ? " can edit" : " can view"));
      }
    }
    List<String> remaining = after.grants().stream().map(SharingChange::recipient).toList();
    for (Sharing.Grant grant : before.grants()) {
      if (!remaining.contains(recipient(grant))) {
        changes.add(recipient(grant) + " removed");
      }
    }
    return changes.isEmpty() ? label : label + ": " + String.join(", ", changes);
  }

  private static String recipient(Sharing.Grant grant) {
    return (grant.user() ? "user " : "role ") + grant.name();
  }
}
