/** {@code ./weir cluster}. */
@NullMarked
package dev.weir.dist.cli;

import org.jspecify.annotations.NullMarked;
