/**
 * Caches of table data on the disk of a compute node, and the store and build queue that the hot
 * tier and rollups have in common.
 */
@NullMarked
package dev.weir.engine.cache;

import org.jspecify.annotations.NullMarked;
