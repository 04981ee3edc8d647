/** The commands that start, stop, check, back up and restore a standalone server. */
@NullMarked
package dev.weir.cli.standalone;

import org.jspecify.annotations.NullMarked;
