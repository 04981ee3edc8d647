/** Assembles the operator and manages its lifecycle. */
@NullMarked
package dev.weir.operator.runtime;

import org.jspecify.annotations.NullMarked;
