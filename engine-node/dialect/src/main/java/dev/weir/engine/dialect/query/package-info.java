/**
 * Rewrites the syntax tree of a query or expression so that DuckDB gives it PostgreSQL's meaning.
 */
@NullMarked
package dev.weir.engine.dialect.query;

import org.jspecify.annotations.NullMarked;
