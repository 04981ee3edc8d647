/** Table maintenance: compaction, snapshot expiration and orphan file removal. */
@NullMarked
package dev.weir.worker.maintenance;

import org.jspecify.annotations.NullMarked;
