/** Runs planned statements in DuckDB and explains their plans. */
@NullMarked
package dev.weir.engine.execution;

import org.jspecify.annotations.NullMarked;
