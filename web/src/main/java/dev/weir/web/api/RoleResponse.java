package dev.weir.web.api;

import java.util.List;

/**
 * A role with its members and grants.
 *
 * @param name unique within the tenant
 * @param members names of the member principals
 * @param version changes with every change of the role; send it as {@code If-Match}
 * @param managed whether a WarehouseRole resource defines the role, whose applier overwrites other
 *     changes
 */
public record RoleResponse(
    String name, List<String> members, List<GrantEntry> grants, long version, boolean managed) {}
