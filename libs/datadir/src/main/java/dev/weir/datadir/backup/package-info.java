/** Backups of a data folder: made from a running Weir, kept in a folder or a bucket, restored. */
@NullMarked
package dev.weir.datadir.backup;

import org.jspecify.annotations.NullMarked;
