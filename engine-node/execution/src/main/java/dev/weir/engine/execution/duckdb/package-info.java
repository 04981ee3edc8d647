/**
 * The embedded DuckDB instance, its connections, and the views through which a statement reads
 * tables.
 */
@NullMarked
package dev.weir.engine.execution.duckdb;

import org.jspecify.annotations.NullMarked;
