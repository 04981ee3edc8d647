/** Parses statements, resolves their names to pinned snapshots and derives lineage. */
@NullMarked
package dev.weir.engine.analyzer;

import org.jspecify.annotations.NullMarked;
