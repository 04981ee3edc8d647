package dev.weir.contracts.query;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for SQL. Every component submits its queries here, so that authorization,
 * caching, admission, accounting and EXPLAIN happen in one place. Thread-safe.
 */
public interface QueryGateway {

  /**
   * Submits a statement and returns immediately. It is parsed, queued and run on other threads.
   *
   * @throws WeirException QUEUE_FULL, STATEMENT_TOO_LARGE or BAD_REQUEST; the refusal is recorded
   *     in the history
   */
  QueryHandle submit(QueryRequest request);

  /**
   * Submits a statement as a background job, which outlives this process. Its result can be read
   * under the same ID until it expires.
   *
   * @throws WeirException QUEUE_FULL or a failure of {@link #describe}, in which case no job is
   *     created; STATEMENT_NOT_SUPPORTED if the server has no workers
   */
  default QueryHandle submitInBackground(QueryRequest request) {
    throw new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "This server has no workers to run the statement in the background.",
        "Run the statement without 'async', or submit it to the warehouse's web service.");
  }

  /**
   * Runs a short statement and waits for it. This is the fast path for charts: a cached result is
   * returned on the calling thread.
   *
   * @return a handle whose state is SUCCEEDED
   * @throws WeirException if the query fails
   */
  QueryHandle run(QueryRequest request);

  /**
   * Like {@link #run}, for a caller that reads all rows with a single call of {@link
   * QueryHandle#writeJsonRows}. A remote gateway then sends a small result with the status, and a
   * busy gateway releases the result soon after that call.
   */
  default QueryHandle runForJson(QueryRequest request) {
    return run(request);
  }

  /**
   * Parses, resolves and authorizes a statement without running it.
   *
   * @throws WeirException for the failures of {@link #run} that can be detected before execution
   */
  StatementDescription describe(QueryRequest request);

  /**
   * Resumes a cluster in time for a query, and counts it as busy until then. This is a hint: it has
   * no effect in standalone mode, if no gateway responds, or if the delay exceeds two minutes.
   *
   * @param cluster null for the default cluster
   * @param delay the time until the query
   * @throws WeirException BAD_REQUEST if the cluster does not exist
   */
  default void expectQuery(@Nullable String cluster, Duration delay) {}

  /**
   * If a shown query is authorized and has no cached result, resumes its cluster and prefetches the
   * data files of all such queries in the background. This is a hint, like {@link #expectQuery}.
   *
   * @param shown the queries that one user is about to run on one cluster
   * @param hidden further queries that the user may run there later
   */
  default void warm(List<QueryRequest> shown, List<QueryRequest> hidden) {}

  /**
   * Describes a query as if a removal had taken effect. Changes nothing.
   *
   * @throws WeirException like {@link #describe}; STATEMENT_NOT_SUPPORTED if the effect on this
   *     statement cannot be predicted
   */
  default StatementDescription describeAfter(Removal removal, QueryRequest request) {
    throw new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "This gateway cannot predict the effect of a change.",
        "Make the change, and then describe the statement.");
  }

  /** Returns the query with this ID if {@code caller} owns it or is an administrator. */
  Optional<QueryHandle> find(String queryId, Caller caller);

  /**
   * Lists the caller's queries, newest first. An administrator sees the queries of all users.
   *
   * @param limit maximum number of queries, from 1 to 1,000
   */
  List<QueryStatus> history(Caller caller, int limit);

  /** Returns the current load on each gateway. Runs no query, so it wakes no cluster. */
  default List<GatewayReport> inspect(Caller caller) {
    return List.of();
  }

  /**
   * Returns the table usage entries, for the statements of all users, that are newer than those in
   * {@code known}. Each gateway retains only its recent entries.
   *
   * @param known the sequence number of the last entry already collected from each gateway, by the
   *     ID of the gateway's log
   */
  default List<TableUseLog> listTableUses(Map<String, Long> known) {
    return List.of();
  }
}
