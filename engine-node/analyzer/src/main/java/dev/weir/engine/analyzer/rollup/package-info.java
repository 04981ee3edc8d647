/** Finds the aggregates that a rollup can serve, and rewrites statements to read rollups. */
@NullMarked
package dev.weir.engine.analyzer.rollup;

import org.jspecify.annotations.NullMarked;
