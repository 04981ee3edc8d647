package dev.weir.meta.access;

import dev.weir.meta.state.v1.GrantRecord;
import dev.weir.meta.state.v1.RoleRecord;

/**
 * Maintains the revision of a role, which changes whenever its members may have lost a permission.
 */
public final class RoleRevisions {
  private RoleRevisions() {}

  /**
   * Returns the record to store for an updated role: {@code after} with the generation of {@code
   * before}. The revision is incremented unless the update only adds permissions.
   */
  public static RoleRecord successor(RoleRecord before, RoleRecord after) {
    boolean additive =
        before.getGrantsList().stream()
            .allMatch(
                old -> after.getGrantsList().stream().anyMatch(grant -> includes(grant, old)));
    return after.toBuilder()
        .setGeneration(before.getGeneration())
        .setRevision(before.getRevision() + (additive ? 0 : 1))
        .build();
  }

  private static boolean includes(GrantRecord grant, GrantRecord other) {
    return grant.getObject().equals(other.getObject())
        && grant.getPrivilegesList().containsAll(other.getPrivilegesList())
        && grant.getRowFilter().equals(other.getRowFilter())
        && grant.getColumnMasksMap().equals(other.getColumnMasksMap());
  }
}
