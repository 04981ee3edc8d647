package dev.weir.queue;

import org.jspecify.annotations.Nullable;

/**
 * Selects the jobs to list.
 *
 * @param tenant the owning tenant
 * @param principal ID of a user; null for all users
 * @param state null for any state
 * @param limit maximum number of jobs
 */
public record JobFilter(
    String tenant, @Nullable String principal, @Nullable JobState state, int limit) {}
