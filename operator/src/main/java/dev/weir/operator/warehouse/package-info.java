/**
 * Reconciles Warehouses: resolves their references, validates the spec, builds and applies the
 * desired objects, and writes the status. Only the reconciler and its lookups call the API server;
 * validation and building are pure functions.
 */
@NullMarked
package dev.weir.operator.warehouse;

import org.jspecify.annotations.NullMarked;
