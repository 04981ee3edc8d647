/** Runs parsed statements: what there is, who may do what, and what SHOW tells. */
@NullMarked
package dev.weir.engine.command;

import org.jspecify.annotations.NullMarked;
