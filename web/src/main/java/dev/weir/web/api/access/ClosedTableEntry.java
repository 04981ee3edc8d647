package dev.weir.web.api.access;

/**
 * A table or view that a role cannot read, because its row filter or masks no longer fit the
 * columns.
 *
 * @param table the qualified name
 * @param reason names the column and its change
 */
public record ClosedTableEntry(String table, String reason) {}
