package dev.weir.web.api.access;

import java.util.List;

/**
 * The complete desired state of a role.
 *
 * @param members names of the member principals
 */
public record RoleRequest(List<String> members, List<GrantEntry> grants) {}
