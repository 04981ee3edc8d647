package dev.weir.contracts.query;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.filter.FilterFinding;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a query's status, as its owner sees it.
 *
 * @param id unique ID that sorts by time
 * @param sql the submitted statement, truncated to 10,000 characters
 * @param principal the user who submitted the query
 * @param origin the source of the query
 * @param state the lifecycle state
 * @param statementKind {@code SELECT}, {@code INSERT}, {@code CREATE TABLE} and so on; null before
 *     parsing
 * @param columns the result columns; empty until they are known
 * @param stats the statistics so far
 * @param error null unless the state is FAILED or CANCELLED
 * @param submittedEpochMillis when the query was submitted
 * @param warnings user-facing warnings of a successful statement, or the reason for which a queued
 *     statement waits; usually empty
 * @param warningCodes the name of each warning's {@link dev.weir.contracts.error.WarningCode}; null
 *     if there is no warning, or if the status was stored without codes
 * @param access the permissions with which its rows and error were produced; null if an earlier
 *     version stored the status. Not part of the REST API
 * @param filterFindings how the request's filters applied through joins. Not part of the REST API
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
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> warningCodes,
    @Nullable OutputAccess access,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FilterFinding> filterFindings) {
  /**
   * The {@link #statementKind} of a USE CLUSTER statement. A client that receives this kind sends
   * its later statements to the selected cluster.
   */
  public static final String USE_CLUSTER_KIND = "USE CLUSTER";

  /** Like {@link #USE_CLUSTER_KIND}, for the statement that selects the default namespace. */
  public static final String USE_NAMESPACE_KIND = "USE NAMESPACE";

  /**
   * The {@link #statementKind} of BEGIN. The result is one row with the column {@code transaction};
   * the client sends that ID with its later statements.
   */
  public static final String BEGIN_KIND = "BEGIN";

  /** The {@link #statementKind} of COMMIT, which ends the transaction even if it fails. */
  public static final String COMMIT_KIND = "COMMIT";

  /** The {@link #statementKind} of ROLLBACK, which ends the transaction even if it fails. */
  public static final String ROLLBACK_KIND = "ROLLBACK";

  /** Accepts null warnings, because statuses stored by an earlier version have none. */
  public QueryStatus {
    warnings = warnings == null ? List.of() : List.copyOf(warnings);
    filterFindings = filterFindings == null ? List.of() : filterFindings;
  }

  /** Creates the status of a query without filters or warning codes. */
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
      long submittedEpochMillis,
      List<String> warnings,
      @Nullable OutputAccess access) {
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
        warnings,
        null,
        access,
        List.of());
  }

  /** Returns a copy with the ID and submission time of the job under which the result is stored. */
  public QueryStatus ofJob(String jobId, long submitted) {
    return with(
        copy -> {
          copy.id = jobId;
          copy.submittedEpochMillis = submitted;
        });
  }

  /** Returns a copy with another statement text and error. */
  public QueryStatus withText(String shownSql, ErrorBody.@Nullable Detail shownError) {
    return with(
        copy -> {
          copy.sql = shownSql;
          copy.error = shownError;
        });
  }

  /**
   * Returns a copy for a viewer who may not see the output, without warnings and with a redacted
   * error.
   */
  public QueryStatus withoutOutput(ErrorBody.@Nullable Detail hiddenError) {
    return with(
        copy -> {
          copy.error = hiddenError;
          copy.warnings = List.of();
        });
  }

  /** Returns the qualified names of the tables and views that were read, ignoring case. */
  public Set<String> relationsRead() {
    Set<String> read = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    stats.tables().stream().map(PinnedTable::name).forEach(read::add);
    // The statistics list only tables, and the recorded permissions also views.
    if (access != null) {
      access
          .sources()
          .forEach(source -> read.add(String.join(".", source.namespace()) + "." + source.name()));
    }
    return read;
  }

  public QueryStatus withAccess(@Nullable OutputAccess replacement) {
    return with(copy -> copy.access = replacement);
  }

  private QueryStatus with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new QueryStatus(
        copy.id,
        copy.sql,
        principal,
        origin,
        state,
        statementKind,
        columns,
        stats,
        copy.error,
        copy.submittedEpochMillis,
        copy.warnings,
        copy.warnings.isEmpty() ? null : warningCodes,
        copy.access,
        filterFindings);
  }

  /** The components that a copy can change. */
  private final class Copy {
    String id = id();
    String sql = sql();
    ErrorBody.@Nullable Detail error = error();
    long submittedEpochMillis = submittedEpochMillis();
    List<String> warnings = warnings();
    @Nullable OutputAccess access = access();
  }
}
