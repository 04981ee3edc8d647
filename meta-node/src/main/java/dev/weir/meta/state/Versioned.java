package dev.weir.meta.state;

/**
 * A value and the log entry that last changed it.
 *
 * @param changedAt index of that log entry
 * @param value the value
 */
public record Versioned<T>(long changedAt, T value) {}
