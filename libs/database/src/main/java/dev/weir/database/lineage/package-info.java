/** Repositories for lineage. */
@NullMarked
package dev.weir.database.lineage;

import org.jspecify.annotations.NullMarked;
