/** Databases outside Weir, whose tables queries read through JDBC. */
@NullMarked
package dev.weir.engine.federation;

import org.jspecify.annotations.NullMarked;
