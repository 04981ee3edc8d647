/**
 * Resolves the column names of a query as DuckDB's binder does, for lineage, dashboard filters and
 * rollups.
 */
@NullMarked
package dev.weir.engine.analyzer.scope;

import org.jspecify.annotations.NullMarked;
