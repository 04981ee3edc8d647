/** The Warehouse custom resource. */
@NullMarked
package dev.weir.crds.warehouse;

import org.jspecify.annotations.NullMarked;
