/** Applies segments of streamed changes to a table, each set of segments in one commit. */
@NullMarked
package dev.weir.engine.write.apply;

import org.jspecify.annotations.NullMarked;
