/** Statements that are not queries: DDL, DML, SHOW. */
@NullMarked
package dev.weir.engine.analyzer.command;

import org.jspecify.annotations.NullMarked;
