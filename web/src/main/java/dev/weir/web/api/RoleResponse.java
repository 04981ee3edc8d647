package dev.weir.web.api;

import java.util.List;

/**
 * A role with its members and grants.
 *
 * @param name unique within the tenant
 * @param members names of the member principals
 */
public record RoleResponse(String name, List<String> members, List<GrantEntry> grants) {}
