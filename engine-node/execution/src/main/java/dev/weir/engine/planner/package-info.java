/** Scan planning: the data files, row groups and columns that a statement must read. */
@NullMarked
package dev.weir.engine.planner;

import org.jspecify.annotations.NullMarked;
