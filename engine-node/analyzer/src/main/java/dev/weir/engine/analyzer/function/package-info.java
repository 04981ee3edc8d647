/** Lists the functions that Weir adds to DuckDB, and has their macro definitions. */
@NullMarked
package dev.weir.engine.analyzer.function;

import org.jspecify.annotations.NullMarked;
