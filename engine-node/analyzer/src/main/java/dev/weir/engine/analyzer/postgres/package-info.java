/** Rewrites SQL of PostgreSQL's dialect into DuckDB's SQL with the same meaning. */
@NullMarked
package dev.weir.engine.analyzer.postgres;

import org.jspecify.annotations.NullMarked;
