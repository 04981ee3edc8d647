/** The {@code weir bench} command. */
@NullMarked
package dev.weir.bench.cli;

import org.jspecify.annotations.NullMarked;
