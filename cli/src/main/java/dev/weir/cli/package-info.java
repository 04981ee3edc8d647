/** The {@code weir} command, and its subcommands for SQL, loads, jobs and sign-in. */
@NullMarked
package dev.weir.cli;

import org.jspecify.annotations.NullMarked;
