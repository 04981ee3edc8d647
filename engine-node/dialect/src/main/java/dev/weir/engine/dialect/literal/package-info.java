/** Reads PostgreSQL's text formats of arrays, dates, times, intervals and time zones. */
@NullMarked
package dev.weir.engine.dialect.literal;

import org.jspecify.annotations.NullMarked;
