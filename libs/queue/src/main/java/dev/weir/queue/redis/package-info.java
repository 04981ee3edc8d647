/** Jobs, locks and messages in Redis. */
@NullMarked
package dev.weir.queue.redis;

import org.jspecify.annotations.NullMarked;
