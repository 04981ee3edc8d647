/** The local directory and the DuckDB connection in which a write prepares its files. */
@NullMarked
package dev.weir.engine.write.staging;

import org.jspecify.annotations.NullMarked;
