/**
 * Reconciles Warehouses: resolves their references, validates the spec, applies the desired
 * objects, and writes the status. Validation is a pure function.
 */
@NullMarked
package dev.weir.operator.warehouse;

import org.jspecify.annotations.NullMarked;
