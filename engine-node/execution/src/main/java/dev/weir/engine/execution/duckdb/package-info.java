/** The embedded DuckDB instance: its connections, resources, functions and errors. */
@NullMarked
package dev.weir.engine.execution.duckdb;

import org.jspecify.annotations.NullMarked;
