/** Submits notebook and report jobs on schedules and table changes. */
@NullMarked
package dev.weir.worker.schedule;

import org.jspecify.annotations.NullMarked;
