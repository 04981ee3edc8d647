/** The hot tier: frequently read columns, cached locally in DuckDB's native format. */
@NullMarked
package dev.weir.engine.acceleration.hot;

import org.jspecify.annotations.NullMarked;
