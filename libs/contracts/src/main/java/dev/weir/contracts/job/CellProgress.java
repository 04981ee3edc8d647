package dev.weir.contracts.job;

import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.query.QueryState;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a notebook cell's run, as shown on the notebook page.
 *
 * @param cell name of the cell
 * @param query ID of the query, or of the job for a background run
 * @param principal the user who runs the cell
 * @param state state of the query
 * @param percent 0 to 100; -1 if unknown
 * @param message progress text for display; may be empty
 * @param submittedEpochMillis when the run was submitted
 * @param error the failure; null for everyone except the user who ran the cell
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
