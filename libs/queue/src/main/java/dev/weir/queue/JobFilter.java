package dev.weir.queue;

import org.jspecify.annotations.Nullable;

/**
 * Which jobs are wanted.
 *
 * @param tenant whose
 * @param principal the id of a user; null: all users
 * @param state null: any
 * @param limit at most so many
 */
public record JobFilter(
    String tenant, @Nullable String principal, @Nullable JobState state, int limit) {}
