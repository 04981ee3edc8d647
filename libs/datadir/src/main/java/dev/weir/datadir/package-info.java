/** The data folder: layout, lock, version, admin token, running process. */
@NullMarked
package dev.weir.datadir;

import org.jspecify.annotations.NullMarked;
