/** Keeps tables in shape: few large files, and no snapshots that nobody wants. */
@NullMarked
package dev.weir.worker.maintenance;

import org.jspecify.annotations.NullMarked;
