/** Loads CSV, JSON, Parquet and Excel files into tables, one commit per load. */
@NullMarked
package dev.weir.engine.load;

import org.jspecify.annotations.NullMarked;
