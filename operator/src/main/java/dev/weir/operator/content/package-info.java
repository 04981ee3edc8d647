/**
 * Reconciles content resources into their Warehouse, using the same appliers as standalone mode.
 */
@NullMarked
package dev.weir.operator.content;

import org.jspecify.annotations.NullMarked;
