/** Parses queries in Trino's dialect, sends them to a Trino coordinator and reads the results. */
@NullMarked
package dev.weir.engine.trino;

import org.jspecify.annotations.NullMarked;
