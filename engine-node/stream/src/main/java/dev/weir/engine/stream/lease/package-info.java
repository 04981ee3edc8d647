/** Runs named background tasks on exactly one gateway each, under leases in meta. */
@NullMarked
package dev.weir.engine.stream.lease;

import org.jspecify.annotations.NullMarked;
