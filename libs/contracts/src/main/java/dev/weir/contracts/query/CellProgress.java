package dev.weir.contracts.query;

import dev.weir.contracts.error.ErrorBody;
import org.jspecify.annotations.Nullable;

/**
 * How far a cell of a notebook is that was run, as its page shows it.
 *
 * @param cell its name
 * @param query that runs it; a job when it runs in the background
 * @param principal who runs it
 * @param state of the query
 * @param percent 0 to 100; -1 when nobody knows
 * @param message for people, empty when there is nothing to say
 * @param submittedEpochMillis when it was asked for
 * @param error why it failed; null for everybody but who runs it
 */
public record CellProgress(
    String cell,
    String query,
    String principal,
    QueryState state,
    double percent,
    String message,
    long submittedEpochMillis,
    ErrorBody.@Nullable Detail error) {}
