/** Jobs, locks and messages backed by Redis. */
@NullMarked
package dev.weir.queue.redis;

import org.jspecify.annotations.NullMarked;
