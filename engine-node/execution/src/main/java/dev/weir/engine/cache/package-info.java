/** Caches of a table's data files on the disk of a compute node. */
@NullMarked
package dev.weir.engine.cache;

import org.jspecify.annotations.NullMarked;
