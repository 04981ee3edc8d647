/**
 * Backend-independent interfaces through which a warehouse's processes share jobs, locks and
 * messages.
 */
@NullMarked
package dev.weir.queue;

import org.jspecify.annotations.NullMarked;
