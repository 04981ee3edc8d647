/** EXPLAIN in its three forms. */
@NullMarked
package dev.weir.engine.execution.explain;

import org.jspecify.annotations.NullMarked;
