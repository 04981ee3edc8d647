/** Cron schedules of reports and notebooks. */
@NullMarked
package dev.weir.crds.schedule;

import org.jspecify.annotations.NullMarked;
