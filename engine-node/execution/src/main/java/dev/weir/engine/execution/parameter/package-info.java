/** Infers the types of a statement's parameters, and binds their values. */
@NullMarked
package dev.weir.engine.execution.parameter;

import org.jspecify.annotations.NullMarked;
