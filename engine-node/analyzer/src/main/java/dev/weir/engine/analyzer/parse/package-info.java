/** Parsing of queries: tokens, DuckDB's syntax tree, allow-list checks and error positions. */
@NullMarked
package dev.weir.engine.analyzer.parse;

import org.jspecify.annotations.NullMarked;
