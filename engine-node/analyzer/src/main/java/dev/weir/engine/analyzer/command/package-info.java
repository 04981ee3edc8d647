/** Parsing of statements that are not queries: DDL, DML and SHOW. */
@NullMarked
package dev.weir.engine.analyzer.command;

import org.jspecify.annotations.NullMarked;
