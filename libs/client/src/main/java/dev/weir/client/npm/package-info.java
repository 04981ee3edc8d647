/** Downloads the npm packages that Table resources load data files from. */
@NullMarked
package dev.weir.client.npm;

import org.jspecify.annotations.NullMarked;
