/** Stores the definitions and status of Streams and dynamic tables in meta. */
@NullMarked
package dev.weir.engine.stream.meta;

import org.jspecify.annotations.NullMarked;
