package dev.weir.contracts.query;

import dev.weir.contracts.caller.Caller;
import org.jspecify.annotations.Nullable;

/**
 * A statement that has reached a final state.
 *
 * @param caller the user who ran it
 * @param cluster the ComputeCluster that it was submitted to
 * @param status the final status
 * @param auditObject the object or permission that it changes, as the audit log shows it; null for
 *     a statement that is not audited
 */
public record FinishedQuery(
    Caller caller, String cluster, QueryStatus status, @Nullable String auditObject) {}
