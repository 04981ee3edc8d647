/** The {@code Model} resource: joins, calculated columns and measures over a base table. */
@NullMarked
package dev.weir.crds.model;

import org.jspecify.annotations.NullMarked;
