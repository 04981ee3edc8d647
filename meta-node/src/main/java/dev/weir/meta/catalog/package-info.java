/**
 * A tenant's Iceberg catalog: metadata files in the object store, and pointers to them in the Raft
 * log.
 */
@NullMarked
package dev.weir.meta.catalog;

import org.jspecify.annotations.NullMarked;
