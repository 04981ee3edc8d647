/** Delivery of results to clients: batch sinks, the result spool and JSON encoding. */
@NullMarked
package dev.weir.engine.result;

import org.jspecify.annotations.NullMarked;
