/** Assembles the background work of a gateway that applies streamed rows and refreshes tables. */
@NullMarked
package dev.weir.engine.stream;

import org.jspecify.annotations.NullMarked;
