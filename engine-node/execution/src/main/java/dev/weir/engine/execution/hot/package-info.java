/**
 * Writes and attaches the DuckDB database files of the hot tier, and defines how a statement finds
 * them.
 */
@NullMarked
package dev.weir.engine.execution.hot;

import org.jspecify.annotations.NullMarked;
