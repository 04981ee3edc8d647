/**
 * The rows that a write receives: their mapping to the table's columns, and the errors for rejected
 * values.
 */
@NullMarked
package dev.weir.engine.write.source;

import org.jspecify.annotations.NullMarked;
