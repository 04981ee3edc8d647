/** The write-ahead log of streamed rows: appends, and the loop that applies them to a table. */
@NullMarked
package dev.weir.engine.stream.log;

import org.jspecify.annotations.NullMarked;
