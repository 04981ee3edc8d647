/**
 * The developer commands {@code ./weir cluster}, {@code ./weir images} and {@code ./weir package}.
 */
@NullMarked
package dev.weir.dist.cli;

import org.jspecify.annotations.NullMarked;
