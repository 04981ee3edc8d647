/** Formats the messages, progress and tables that commands print. */
@NullMarked
package dev.weir.cli.output;

import org.jspecify.annotations.NullMarked;
