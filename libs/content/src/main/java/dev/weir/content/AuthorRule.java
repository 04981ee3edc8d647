package dev.weir.content;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ExecutableSpec.Difference;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.crds.ApiGroup;
import dev.weir.database.content.Authorship;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Sharing;
import dev.weir.database.identity.ContentKind;
import java.util.List;
import java.util.stream.Stream;

/**
 * Determines the authors of a changed object. Unattended work has the permissions common to its
 * authors, so adding an author is always safe, and removing one needs a new definition.
 *
 * @param old the stored object
 * @param before its resource
 */
record AuthorRule(UserDirectory users, ContentSummary old, ObjectNode before) {
  /**
   * Returns the authorship of the resource {@code after}.
   *
   * @param sharing the sharing after the change
   * @param change the users who made the change, and its time
   */
  Authorship apply(Caller caller, ObjectNode after, Sharing sharing, Authorship change) {
    Authorship authors = decide(caller, after, sharing, change);
    // An administrator's manual edit must not lift the limits of a team's remaining queries.
    return Teams.isTeam(old.ownerId()) && (old.identity().declared() || isMarked(after))
        ? new Authorship(union(authors.userIds(), List.of(old.ownerId())), authors.epochMillis())
        : authors;
  }

  private Authorship decide(Caller caller, ObjectNode after, Sharing sharing, Authorship change) {
    Authorship stored = old.authorship();
    boolean byApplier = Teams.mayDeclare(caller) && change.userIds().equals(List.of(caller.id()));
    boolean declared = byApplier && isMarked(after);
    Difference difference = ExecutableSpec.compare(before, after);
    return switch (difference) {
      case NONE -> stored;
      case OPTIONS -> {
        if (byApplier) {
          boolean reverts = declared && stored.userIds().contains(caller.id());
          yield reverts ? new Authorship(change.userIds(), stored.epochMillis()) : stored;
        }
        // An option such as a chart's columns can reveal more of a result, so its editor joins.
        // A later time would release a report from the limits of its dashboard's authors.
        yield new Authorship(
            union(stored.userIds(), change.userIds()),
            old.key().kind() == ContentKind.REPORT ? stored.epochMillis() : change.epochMillis());
      }
      case PARTIAL ->
          declared
              ? change
              : new Authorship(
                  union(change.userIds(), listOtherEditors(change, sharing)), change.epochMillis());
      case COMPLETE -> change;
    };
  }

  /** Returns the other authors who are still enabled users and may still edit the object. */
  private List<String> listOtherEditors(Authorship change, Sharing sharing) {
    return old.authorship().userIds().stream()
        .filter(id -> !change.userIds().contains(id))
        .flatMap(id -> users.find(old.key().tenant(), id).stream())
        .filter(user -> old.isOwnedBy(user) || sharing.allowsEditing(user))
        .map(Caller::id)
        .toList();
  }

  private static boolean isMarked(ObjectNode resource) {
    return resource.at("/metadata/annotations").has(ApiGroup.MANAGED_BY);
  }

  private static List<String> union(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}
