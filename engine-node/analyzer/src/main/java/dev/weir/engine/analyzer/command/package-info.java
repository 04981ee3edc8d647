/** The parsed statements that are not queries, and the properties and results of each. */
@NullMarked
package dev.weir.engine.analyzer.command;

import org.jspecify.annotations.NullMarked;
