package dev.weir.web.api.access;

import java.util.List;

/**
 * The users and roles that match a search.
 *
 * @param truncated whether more users or roles match than the limit allows
 */
public record DirectoryResponse(
    List<DirectoryUser> users, List<DirectoryRole> roles, boolean truncated) {
  /**
   * A user who is not disabled.
   *
   * @param id differs from the ID of every earlier user of this name; not for display
   * @param hasEmail whether reports can be mailed to the user
   */
  public record DirectoryUser(String id, String name, String displayName, boolean hasEmail) {}

  /**
   * A role.
   *
   * @param id differs from the ID of every earlier role of this name; not for display
   */
  public record DirectoryRole(String id, String name) {}
}
