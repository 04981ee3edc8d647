/** Output of EXPLAIN, EXPLAIN ANALYZE and EXPLAIN PIPELINE. */
@NullMarked
package dev.weir.engine.execution.explain;

import org.jspecify.annotations.NullMarked;
