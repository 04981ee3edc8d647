/** Bounds the native memory that DuckDB allocates outside its own memory limit. */
@NullMarked
package dev.weir.engine.execution.memory;

import org.jspecify.annotations.NullMarked;
