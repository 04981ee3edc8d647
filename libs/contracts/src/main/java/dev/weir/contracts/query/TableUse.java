package dev.weir.contracts.query;

import java.util.List;

/**
 * A statement that succeeded, by what it did with tables.
 *
 * @param number of the use in the log of its gateway, from 1 on
 * @param tenant whose tables they are
 * @param principal who asked
 * @param origin what it was for
 * @param sql its text, cut to {@link #SQL_MAX} characters
 * @param endedEpochMillis when it ended
 * @param reads tables and views that were read, {@code namespace.table}, those behind views too
 * @param made what it made of what
 * @param views what the views that it read are made of, as far as the gateway has not told it yet
 */
public record TableUse(
    long number,
    String tenant,
    String principal,
    Origin origin,
    String sql,
    long endedEpochMillis,
    List<String> reads,
    List<Derivation> made,
    List<Derivation> views) {
  /** Characters of a statement that are kept. */
  public static final int SQL_MAX = 1_000;
}
