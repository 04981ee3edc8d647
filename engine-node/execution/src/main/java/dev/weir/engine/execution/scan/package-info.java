/**
 * Reads a table's Parquet files in DuckDB: column mapping, deleted rows, footers, and streaming of
 * files that exceed the cache.
 */
@NullMarked
package dev.weir.engine.execution.scan;

import org.jspecify.annotations.NullMarked;
