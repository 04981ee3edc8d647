package dev.weir.contracts.query;

import dev.weir.contracts.error.ErrorBody;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A query as its owner sees it at one moment.
 *
 * @param id unique, sortable by time
 * @param sql the statement as it was sent, cut to 10,000 characters
 * @param principal who asked
 * @param origin what it is for
 * @param state where it is
 * @param statementKind {@code SELECT}, {@code INSERT}, {@code CREATE TABLE} and so on; null before
 *     it is parsed
 * @param columns of the result; empty until they are known
 * @param stats so far
 * @param error null unless the state is FAILED or CANCELLED
 * @param submittedEpochMillis when it came
 * @param warnings about a statement that succeeded, for its user to read; empty for most
 * @param access the permissions behind its rows and error; null if an earlier version stored the
 *     status. Not part of the REST API
 */
public record QueryStatus(
    String id,
    String sql,
    String principal,
    Origin origin,
    QueryState state,
    @Nullable String statementKind,
    List<ResultColumn> columns,
    QueryStats stats,
    ErrorBody.@Nullable Detail error,
    long submittedEpochMillis,
    List<String> warnings,
    @Nullable OutputAccess access) {
  /** The {@link #statementKind} of USE CLUSTER, which clients apply to their later statements. */
  public static final String USE_CLUSTER_KIND = "USE CLUSTER";

  /** A status that an earlier version stored has no warnings. */
  public QueryStatus {
    warnings = warnings == null ? List.of() : List.copyOf(warnings);
  }

  /** A status without warnings, whose output is not stored. */
  public QueryStatus(
      String id,
      String sql,
      String principal,
      Origin origin,
      QueryState state,
      @Nullable String statementKind,
      List<ResultColumn> columns,
      QueryStats stats,
      ErrorBody.@Nullable Detail error,
      long submittedEpochMillis) {
    this(
        id,
        sql,
        principal,
        origin,
        state,
        statementKind,
        columns,
        stats,
        error,
        submittedEpochMillis,
        List.of(),
        null);
  }

  /** This status as that of a job, under whose id the result is stored. */
  public QueryStatus ofJob(String jobId, long submitted) {
    return new QueryStatus(
        jobId,
        sql,
        principal,
        origin,
        state,
        statementKind,
        columns,
        stats,
        error,
        submitted,
        warnings,
        access);
  }

  /** This status with another statement text and error. */
  public QueryStatus withText(String shownSql, ErrorBody.@Nullable Detail shownError) {
    return new QueryStatus(
        id,
        shownSql,
        principal,
        origin,
        state,
        statementKind,
        columns,
        stats,
        shownError,
        submittedEpochMillis,
        warnings,
        access);
  }

  /** This status for a viewer who may not see its output. */
  public QueryStatus withoutOutput(ErrorBody.@Nullable Detail hiddenError) {
    return new QueryStatus(
        id,
        sql,
        principal,
        origin,
        state,
        statementKind,
        columns,
        stats,
        hiddenError,
        submittedEpochMillis,
        List.of(),
        access);
  }

  /** This status with other permissions behind it. */
  public QueryStatus withAccess(@Nullable OutputAccess replacement) {
    return new QueryStatus(
        id,
        sql,
        principal,
        origin,
        state,
        statementKind,
        columns,
        stats,
        error,
        submittedEpochMillis,
        warnings,
        replacement);
  }
}
