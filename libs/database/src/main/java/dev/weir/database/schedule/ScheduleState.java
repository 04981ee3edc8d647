package dev.weir.database.schedule;

import org.jspecify.annotations.Nullable;

/**
 * The scheduler's state for one object.
 *
 * @param definition the schedule from which {@code nextEpochMillis} was computed
 * @param nextEpochMillis when the next run is due; null if only table changes trigger runs
 * @param snapshots the last seen snapshots of the trigger tables; null if there are no trigger
 *     tables
 * @param lastJob ID of the last job that was enqueued; null before the first run
 */
public record ScheduleState(
    String definition,
    @Nullable Long nextEpochMillis,
    @Nullable String snapshots,
    @Nullable String lastJob) {}
