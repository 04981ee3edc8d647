/**
 * Continuous maintenance of tables with frequent commits: tiered compaction and thinned snapshots.
 */
@NullMarked
package dev.weir.engine.stream.maintenance;

import org.jspecify.annotations.NullMarked;
