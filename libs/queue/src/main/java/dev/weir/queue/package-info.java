/** How the processes of a warehouse hand work and messages to one another, whatever carries it. */
@NullMarked
package dev.weir.queue;

import org.jspecify.annotations.NullMarked;
