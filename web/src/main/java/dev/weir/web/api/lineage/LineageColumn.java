package dev.weir.web.api.lineage;

import java.util.List;

/**
 * The lineage of one column.
 *
 * @param column a column of the target table
 * @param from the source table's columns from which it is derived
 */
public record LineageColumn(String column, List<String> from) {}
