package dev.weir.engine.trino.access;

import java.util.Map;

/**
 * A table's policy in Trino's dialect.
 *
 * @param rowFilter empty if all rows are visible
 * @param masks the mask expressions by lowercase column name
 */
record TrinoPolicy(String rowFilter, Map<String, String> masks) {
  static final TrinoPolicy UNRESTRICTED = new TrinoPolicy("", Map.of());
}
