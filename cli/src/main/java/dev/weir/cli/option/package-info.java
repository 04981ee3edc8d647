/** The options that select the server or data directory of a command, and its credentials. */
@NullMarked
package dev.weir.cli.option;

import org.jspecify.annotations.NullMarked;
