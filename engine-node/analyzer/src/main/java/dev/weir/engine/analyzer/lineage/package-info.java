/** Table and column lineage of writes, and the log of which users read which tables. */
@NullMarked
package dev.weir.engine.analyzer.lineage;

import org.jspecify.annotations.NullMarked;
