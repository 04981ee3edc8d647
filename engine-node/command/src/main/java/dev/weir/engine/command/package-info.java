/** Dispatches parsed commands, and runs those for access control, connections and SHOW. */
@NullMarked
package dev.weir.engine.command;

import org.jspecify.annotations.NullMarked;
