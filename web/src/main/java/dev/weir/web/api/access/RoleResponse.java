package dev.weir.web.api.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A role with its members and grants.
 *
 * @param name unique within the tenant
 * @param members names of the member principals
 * @param version changes with every change of the role; send it as {@code If-Match}
 * @param managed whether a WarehouseRole resource defines the role, whose applier overwrites other
 *     changes
 * @param closedTables at most 100 tables that stay closed until the grant's row filter or masks
 *     change; absent if there are none
 * @param warnings about base tables of models that the row filters leave open, and writable tables
 *     that policies read; absent if there are none, and in a list of roles
 */
public record RoleResponse(
    String name,
    List<String> members,
    List<GrantEntry> grants,
    long version,
    boolean managed,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<ClosedTableEntry> closedTables,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<String> warnings) {}
