/** Jobs, locks and messages in the metadata DB. */
@NullMarked
package dev.weir.queue.database;

import org.jspecify.annotations.NullMarked;
