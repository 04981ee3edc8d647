/** Backs up the data directory of a running server to a directory or bucket, and restores it. */
@NullMarked
package dev.weir.datadir.backup;

import org.jspecify.annotations.NullMarked;
