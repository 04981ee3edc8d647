package dev.weir.contracts.query;

/**
 * A source column in column lineage.
 *
 * @param table the table or view, as {@code namespace.table}
 * @param column the column name as spelled in the catalog
 */
public record SourceColumn(String table, String column) {}
