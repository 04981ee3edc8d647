/**
 * Runs a statement in a DuckDB session, over views that apply the caller's policies and filters.
 */
@NullMarked
package dev.weir.engine.execution.statement;

import org.jspecify.annotations.NullMarked;
