/**
 * Segments: batches of streamed changes, converted to a table's types and stored as Arrow until
 * they are applied.
 */
@NullMarked
package dev.weir.engine.write.segment;

import org.jspecify.annotations.NullMarked;
