/** Table maintenance: compaction and the removal of orphan files. */
@NullMarked
package dev.weir.engine.write.maintenance;

import org.jspecify.annotations.NullMarked;
