package dev.weir.database;

import org.jspecify.annotations.Nullable;

/**
 * What the scheduler remembers of an object.
 *
 * @param definition of the schedule that {@code nextEpochMillis} was worked out for
 * @param nextEpochMillis when it is due; null: only its tables set it off
 * @param snapshots of the tables that it waits for, as last seen; null: it waits for none
 * @param lastJob id of the last one that was queued for it; null: none yet
 */
public record ScheduleState(
    String definition,
    @Nullable Long nextEpochMillis,
    @Nullable String snapshots,
    @Nullable String lastJob) {}
