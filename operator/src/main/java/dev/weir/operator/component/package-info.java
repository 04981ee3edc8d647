/**
 * The parts of a Warehouse: what they are called, where they are, and how the operator proves
 * itself to them.
 */
@NullMarked
package dev.weir.operator.component;

import org.jspecify.annotations.NullMarked;
