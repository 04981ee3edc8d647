/**
 * Translates statements from PostgreSQL's dialect to DuckDB's, including the implicit casts of
 * assignments.
 */
@NullMarked
package dev.weir.engine.dialect;

import org.jspecify.annotations.NullMarked;
