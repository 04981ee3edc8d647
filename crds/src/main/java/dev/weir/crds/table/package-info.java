/** The Table custom resource. */
@NullMarked
package dev.weir.crds.table;

import org.jspecify.annotations.NullMarked;
