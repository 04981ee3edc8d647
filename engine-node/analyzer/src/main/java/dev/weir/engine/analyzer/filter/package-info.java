/** Decides where in a statement the filters of a dashboard apply, and which joins they restrict. */
@NullMarked
package dev.weir.engine.analyzer.filter;

import org.jspecify.annotations.NullMarked;
