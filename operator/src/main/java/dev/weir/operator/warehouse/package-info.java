/**
 * Reconciles Warehouses: dereference, validate, build, apply, status. Only the reconciler and its
 * lookups call the API server; validation and building are pure functions.
 */
@NullMarked
package dev.weir.operator.warehouse;

import org.jspecify.annotations.NullMarked;
