/** The {@code weir} command-line interface. */
@NullMarked
package dev.weir.cli;

import org.jspecify.annotations.NullMarked;
