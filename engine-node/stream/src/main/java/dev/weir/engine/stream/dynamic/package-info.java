/** Dynamic tables: their statements, and the loop that refreshes them in dependency order. */
@NullMarked
package dev.weir.engine.stream.dynamic;

import org.jspecify.annotations.NullMarked;
