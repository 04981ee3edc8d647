/** Access control for dashboards and notebooks. */
@NullMarked
package dev.weir.crds.sharing;

import org.jspecify.annotations.NullMarked;
