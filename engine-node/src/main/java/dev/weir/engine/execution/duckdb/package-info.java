/** The SQL engine: one DuckDB, its connections, and the views that a statement sees. */
@NullMarked
package dev.weir.engine.execution.duckdb;

import org.jspecify.annotations.NullMarked;
