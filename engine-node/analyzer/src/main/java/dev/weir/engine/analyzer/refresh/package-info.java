/** Decides whether a dynamic table must be refreshed, and whether it can be done incrementally. */
@NullMarked
package dev.weir.engine.analyzer.refresh;

import org.jspecify.annotations.NullMarked;
