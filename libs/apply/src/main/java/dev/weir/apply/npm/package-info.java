/** Downloads the npm packages that Table resources load data files from. */
@NullMarked
package dev.weir.apply.npm;

import org.jspecify.annotations.NullMarked;
