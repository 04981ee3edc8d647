/** Parses the statements that are not queries: DDL, DML and SHOW. */
@NullMarked
package dev.weir.engine.analyzer.command.parse;

import org.jspecify.annotations.NullMarked;
