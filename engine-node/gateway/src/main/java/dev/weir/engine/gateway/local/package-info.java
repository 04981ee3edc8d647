/** Runs and explains queries on this process's DuckDB. */
@NullMarked
package dev.weir.engine.gateway.local;

import org.jspecify.annotations.NullMarked;
