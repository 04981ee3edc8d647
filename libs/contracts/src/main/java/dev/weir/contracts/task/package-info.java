/** Periodic background work and retries. */
@NullMarked
package dev.weir.contracts.task;

import org.jspecify.annotations.NullMarked;
