package dev.weir.contracts.query;

/**
 * A column that values come from.
 *
 * @param table {@code namespace.table}, of a view too
 * @param column name, as the catalog spells it
 */
public record SourceColumn(String table, String column) {}
