package dev.weir.meta.catalog;

import dev.weir.contracts.error.WeirException;
import dev.weir.meta.access.AccessDirectory;
import dev.weir.meta.access.ObjectName;
import dev.weir.meta.access.RoleRevisions;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.v1.GrantRecord;
import dev.weir.meta.state.v1.RoleRecord;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.jspecify.annotations.Nullable;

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
    return update(write, context, object, null);
  }

  /** Extends the rename of a relation to move its grants. */
  static ConditionalWrite rename(
      ConditionalWrite write, CatalogContext context, TableIdentifier from, TableIdentifier to) {
    return update(write, context, levels(from), new ObjectName(levels(to)));
  }

  static List<String> levels(TableIdentifier name) {
    return Stream.concat(Arrays.stream(name.namespace().levels()), Stream.of(name.name())).toList();
  }

  private static ConditionalWrite update(
      ConditionalWrite write,
      CatalogContext context,
      List<String> object,
      @Nullable ObjectName target) {
    for (StateView.Entry entry : roles(context)) {
      RoleRecord before = CatalogRecords.roleOf(entry);
      RoleRecord.Builder after = before.toBuilder().clearGrants();
      for (GrantRecord grant : before.getGrantsList()) {
        if (!grant.getBound() || !ObjectName.parse(grant.getObject()).levels().equals(object)) {
          after.addGrants(grant);
        } else if (target != null) {
          after.addGrants(grant.toBuilder().setObject(target.text()));
        }
      }
      if (!after.getGrantsList().equals(before.getGrantsList())) {
        write
            .changesAccess()
            .requireUnchanged(
                entry.key(),
                entry.value().changedAt(),
                () ->
                    new CommitFailedException(
                        "The grants on %s were changed concurrently", String.join(".", object)))
            .put(entry.key(), RoleRevisions.successor(before, after.build()));
      }
    }
    return write;
  }

  private static List<StateView.Entry> roles(CatalogContext context) {
    try {
      return context
          .log()
          .read(
              view ->
                  view.scan(
                      StateKeys.roles(context.tenant()), new byte[0], AccessDirectory.ROLES_MAX));
    } catch (WeirException e) {
      throw IcebergFailures.toIceberg(e);
    }
  }
}
