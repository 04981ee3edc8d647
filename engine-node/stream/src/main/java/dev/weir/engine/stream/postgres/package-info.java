/** The Stream source that replicates PostgreSQL tables: an initial copy, then logical decoding. */
@NullMarked
package dev.weir.engine.stream.postgres;

import org.jspecify.annotations.NullMarked;
