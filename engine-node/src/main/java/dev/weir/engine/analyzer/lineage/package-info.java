/** From which tables and columns a statement takes what it writes, and who read what. */
@NullMarked
package dev.weir.engine.analyzer.lineage;

import org.jspecify.annotations.NullMarked;
