/** Files that clients upload to be loaded into tables. */
@NullMarked
package dev.weir.engine.load.upload;

import org.jspecify.annotations.NullMarked;
