/** The WarehouseRole custom resource. */
@NullMarked
package dev.weir.crds.role;

import org.jspecify.annotations.NullMarked;
