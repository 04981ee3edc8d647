/**
 * Caches Iceberg metadata, and reads the defaults, constraints and types that Weir stores in it.
 */
@NullMarked
package dev.weir.engine.analyzer.metadata;

import org.jspecify.annotations.NullMarked;
