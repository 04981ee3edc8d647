/** The store and the build queue of the derived files that the hot tier and rollups share. */
@NullMarked
package dev.weir.engine.acceleration;

import org.jspecify.annotations.NullMarked;
