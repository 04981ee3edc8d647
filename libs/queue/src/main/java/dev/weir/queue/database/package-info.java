/** Jobs, locks and messages backed by the metadata DB. */
@NullMarked
package dev.weir.queue.database;

import org.jspecify.annotations.NullMarked;
