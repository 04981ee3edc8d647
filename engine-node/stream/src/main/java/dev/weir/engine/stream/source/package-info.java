/** The settings of a Stream, and the interface between its runner and its source. */
@NullMarked
package dev.weir.engine.stream.source;

import org.jspecify.annotations.NullMarked;
