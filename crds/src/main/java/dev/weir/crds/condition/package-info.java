/** Status conditions, their reasons, and the logic that merges them. */
@NullMarked
package dev.weir.crds.condition;

import org.jspecify.annotations.NullMarked;
