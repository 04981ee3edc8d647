/** Background query jobs. */
@NullMarked
package dev.weir.worker.query;

import org.jspecify.annotations.NullMarked;
