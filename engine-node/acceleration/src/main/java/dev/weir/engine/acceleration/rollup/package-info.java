/** Builds, maintains and evicts rollups: cached partial aggregates of a table's data files. */
@NullMarked
package dev.weir.engine.acceleration.rollup;

import org.jspecify.annotations.NullMarked;
