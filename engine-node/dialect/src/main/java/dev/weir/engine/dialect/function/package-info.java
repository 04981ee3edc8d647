/** Implements the parts of PostgreSQL's functions that DuckDB macros cannot express. */
@NullMarked
package dev.weir.engine.dialect.function;

import org.jspecify.annotations.NullMarked;
