/**
 * Checks a resolved statement for comparisons and types that DuckDB handles in a surprising way.
 */
@NullMarked
package dev.weir.engine.analyzer.check;

import org.jspecify.annotations.NullMarked;
