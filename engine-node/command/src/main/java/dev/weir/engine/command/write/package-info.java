/** Schedules the statements that write data files, and executes them in this process. */
@NullMarked
package dev.weir.engine.command.write;

import org.jspecify.annotations.NullMarked;
