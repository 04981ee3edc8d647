/** A typed view of DuckDB's syntax tree. Only this package knows the tree's JSON format. */
@NullMarked
package dev.weir.engine.analyzer.syntax;

import org.jspecify.annotations.NullMarked;
