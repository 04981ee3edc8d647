package dev.weir.contracts.query;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The door for SQL: every query of every part goes through it, so that it is authorised, cached,
 * admitted, accounted and explained in one place. Thread-safe.
 */
public interface QueryGateway {

  /**
   * Takes a statement and returns at once; it is parsed, queued and run on other threads.
   *
   * @throws WeirException QUEUE_FULL, STATEMENT_TOO_LARGE, BAD_REQUEST: nothing was kept
   */
  QueryHandle submit(QueryRequest request);

  /**
   * Takes a statement that goes on when this process ends. Its result can be read by the same id
   * until it expires.
   *
   * @throws WeirException QUEUE_FULL, and what {@link #describe} throws: nothing was kept;
   *     STATEMENT_NOT_SUPPORTED where there are no workers
   */
  default QueryHandle submitInBackground(QueryRequest request) {
    throw new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "This server has no workers that could go on with the statement.",
        "Run it without 'async', or ask a web server of the warehouse.");
  }

  /**
   * Runs a short statement and waits for it. The fast path of charts: a cached answer is returned
   * without a change of thread.
   *
   * @return a handle whose state is SUCCEEDED
   * @throws WeirException the query's failure
   */
  QueryHandle run(QueryRequest request);

  /**
   * Parses, resolves and authorises a statement without running it.
   *
   * @throws WeirException as {@link #run} would, as far as that is known without running
   */
  StatementDescription describe(QueryRequest request);

  /** The query of that id when {@code caller} owns it or is an administrator. */
  Optional<QueryHandle> find(String queryId, Caller caller);

  /**
   * Queries, newest first: the caller's own, or everybody's for an administrator.
   *
   * @param limit at most so many, 1 to 1,000
   */
  List<QueryStatus> history(Caller caller, int limit);

  /**
   * What statements of all people have done with tables, told once to those who add it up: each
   * gateway remembers its last ones for a while.
   *
   * @param known by id of a gateway's log, the number of the last use that is known
   */
  default List<TableUseLog> uses(Map<String, Long> known) {
    return List.of();
  }
}
