/** Columns that keep being read, kept in the SQL engine's own format. */
@NullMarked
package dev.weir.engine.cache.hot;

import org.jspecify.annotations.NullMarked;
