package dev.weir.meta.catalog;

import dev.weir.meta.access.AccessDirectory;
import dev.weir.meta.access.ObjectName;
import dev.weir.meta.access.RoleRevisions;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.v1.DropRecord;
import dev.weir.meta.state.v1.GrantRecord;
import dev.weir.meta.state.v1.RoleRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.CommitFailedException;

/**
 * Keeps grants that were created by GRANT attached to their table, view or namespace. Renaming the
 * object moves its grants, and dropping it deletes them, in the same Raft log entry. A later object
 * of the same name therefore inherits no grants.
 */
final class BoundGrants {
  private BoundGrants() {}

  /** Extends the drop of a relation or namespace to delete its grants. */
  static ConditionalWrite drop(
      ConditionalWrite write, CatalogContext context, List<String> object) {
    moveAll(write, context, Set.of(object), Map.of(), Map.of());
    return write;
  }

  /**
   * Extends the drop of several relations to delete their grants.
   *
   * @return the deleted grants by object, for {@link #restore}
   */
  static Map<List<String>, List<DropRecord.RoleGrant>> dropAll(
      ConditionalWrite write, CatalogContext context, Set<List<String>> objects) {
    return moveAll(write, context, objects, Map.of(), Map.of());
  }

  /**
   * Like {@link #dropAll}, and moves the grants of renamed relations at the same time, so that two
   * relations can exchange their names.
   *
   * @param renamed the new names by old name
   * @param roleChanges further changes by role name, applied in order after the moves
   */
  static Map<List<String>, List<DropRecord.RoleGrant>> moveAll(
      ConditionalWrite write,
      CatalogContext context,
      Set<List<String>> objects,
      Map<List<String>, List<String>> renamed,
      Map<String, List<UnaryOperator<RoleRecord>>> roleChanges) {
    Map<List<String>, List<DropRecord.RoleGrant>> deleted = new HashMap<>();
    List<List<String>> vacated =
        Stream.concat(objects.stream(), renamed.keySet().stream()).toList();
    for (StateView.Entry entry : roles(context)) {
      RoleRecord before = CatalogRecords.roleOf(entry);
      RoleRecord.Builder after = before.toBuilder().clearGrants();
      for (GrantRecord grant : before.getGrantsList()) {
        List<String> object = ObjectName.parse(grant.getObject()).levels();
        if (grant.getBound() && objects.contains(object)) {
          deleted
              .computeIfAbsent(object, none -> new ArrayList<>())
              .add(
                  DropRecord.RoleGrant.newBuilder()
                      .setRole(StateKeys.nameOf(entry.key()))
                      .setGeneration(before.getGeneration())
                      .setGrant(grant)
                      .build());
        } else if (grant.getBound() && renamed.containsKey(object)) {
          after.addGrants(grant.toBuilder().setObject(new ObjectName(renamed.get(object)).text()));
        } else {
          after.addGrants(grant);
        }
      }
      RoleRecord changed = after.build();
      for (List<String> name : vacated) {
        changed = new CatalogPolicies(context).expectColumns(changed, name);
      }
      for (UnaryOperator<RoleRecord> change :
          roleChanges.getOrDefault(StateKeys.nameOf(entry.key()), List.of())) {
        changed = change.apply(changed);
      }
      put(write, entry, before, changed);
    }
    return deleted;
  }

  /**
   * Extends an undrop to restore the table's grants. A role that now has another grant on the name
   * is skipped: privileges are additive, so the old grant could lift a new row filter or mask.
   *
   * @return the names of the skipped roles
   */
  static Set<String> restore(
      ConditionalWrite write, CatalogContext context, List<DropRecord.RoleGrant> grants) {
    Set<String> skipped = new TreeSet<>();
    grants.forEach(grant -> skipped.add(grant.getRole()));
    for (StateView.Entry entry : grants.isEmpty() ? List.<StateView.Entry>of() : roles(context)) {
      RoleRecord before = CatalogRecords.roleOf(entry);
      RoleRecord.Builder after = before.toBuilder();
      for (DropRecord.RoleGrant old : grants) {
        if (old.getRole().equals(StateKeys.nameOf(entry.key()))
            && old.getGeneration() == before.getGeneration()
            && !hasGrantOn(before, ObjectName.parse(old.getGrant().getObject()))) {
          after.addGrants(old.getGrant());
          skipped.remove(old.getRole());
        }
      }
      put(write, entry, before, after.build());
    }
    return skipped;
  }

  private static boolean hasGrantOn(RoleRecord role, ObjectName object) {
    return role.getGrantsList().stream()
        .anyMatch(grant -> ObjectName.parse(grant.getObject()).equals(object));
  }

  /** Extends the rename of a relation to move its grants. */
  static ConditionalWrite rename(
      ConditionalWrite write, CatalogContext context, TableIdentifier from, TableIdentifier to) {
    moveAll(write, context, Set.of(), Map.of(levels(from), levels(to)), Map.of());
    return write;
  }

  static List<String> levels(TableIdentifier name) {
    return Stream.concat(Arrays.stream(name.namespace().levels()), Stream.of(name.name())).toList();
  }

  private static void put(
      ConditionalWrite write, StateView.Entry entry, RoleRecord before, RoleRecord after) {
    if (!after.getGrantsList().equals(before.getGrantsList())) {
      String role = StateKeys.nameOf(entry.key());
      write
          .changesAccess()
          .requireUnchanged(
              entry.key(),
              entry.value().changedAt(),
              () -> new CommitFailedException("The grants of %s were changed concurrently", role))
          .put(entry.key(), RoleRevisions.successor(before, after));
    }
  }

  private static List<StateView.Entry> roles(CatalogContext context) {
    return context.read(
        view ->
            view.scan(StateKeys.roles(context.tenant()), new byte[0], AccessDirectory.ROLES_MAX));
  }
}
