package dev.weir.engine.session;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.engine.v1.Neighbour;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A query's identity, request and deadline. The gateway creates it once and passes it to every
 * component that works on the query. Immutable.
 *
 * @param queryId unique and sortable by time
 * @param request the statement, its caller and its options
 * @param submitted when the gateway received the query
 * @param deadline when the query is stopped if it is still running
 * @param peer a peer compute node whose cache may hold the query's files; null on the gateway or if
 *     there is no peer
 * @param source supplies the rows of a write instead of DuckDB; null unless its cluster runs Trino
 * @param writtenSql the statement before the gateway rewrote the request, for display
 * @param translated whether the statement was translated from PostgreSQL's dialect
 */
public record QueryContext(
    String queryId,
    QueryRequest request,
    Instant submitted,
    Instant deadline,
    @Nullable Neighbour peer,
    @Nullable RowSource source,
    String writtenSql,
    boolean translated) {

  /** Creates a context on a compute node. */
  public QueryContext(
      String queryId,
      QueryRequest request,
      Instant submitted,
      Instant deadline,
      @Nullable Neighbour peer) {
    this(queryId, request, submitted, deadline, peer, null, request.sql(), false);
  }

  /** Creates a context on the gateway, before a compute node is chosen. */
  public QueryContext(String queryId, QueryRequest request, Instant submitted, Instant deadline) {
    this(queryId, request, submitted, deadline, null);
  }

  /** Returns a copy with different parameter values. */
  public QueryContext withParameters(List<@Nullable Object> values) {
    return new QueryContext(
        queryId,
        request.withParameters(values),
        submitted,
        deadline,
        peer,
        source,
        writtenSql,
        translated);
  }

  /** Returns a copy with a rewritten request. */
  public QueryContext withRequest(QueryRequest rewritten) {
    return new QueryContext(
        queryId, rewritten, submitted, deadline, peer, source, writtenSql, translated);
  }

  /** Returns a copy whose write takes its rows from a source. */
  public QueryContext withSource(RowSource rows) {
    return new QueryContext(
        queryId, request, submitted, deadline, peer, rows, writtenSql, translated);
  }

  public QueryContext withTranslated(boolean value) {
    return new QueryContext(queryId, request, submitted, deadline, peer, source, writtenSql, value);
  }

  /** Returns whether warnings reach the client. Flight SQL has none. */
  public boolean deliversWarnings() {
    return request.receivesWarnings();
  }

  /**
   * Returns the warnings about differences from PostgreSQL, for a statement that has not run.
   *
   * @throws WeirException if the client expects PostgreSQL's meaning and would miss a warning
   */
  public List<Warning> checkDifferences(List<String> differences) {
    return WarningCode.SEMANTIC_DIFFERENCE.ofEach(differences).stream()
        .map(this::checkDifference)
        .toList();
  }

  /** Like {@link #checkDifferences}, for a warning that has its own code. */
  public Warning checkDifference(Warning warning) {
    if (translated && !deliversWarnings()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the result may differ from PostgreSQL's, and Flight SQL cannot send the warning: "
              + warning.message(),
          "Rewrite the statement, or run it over the PostgreSQL protocol, which has warnings.");
    }
    return warning;
  }

  /** Returns the caller that submitted the query. */
  public Caller caller() {
    return request.caller();
  }

  /** Returns the dashboard, notebook, report or client that the query comes from. */
  public Origin origin() {
    return request.origin();
  }

  /** Returns whether a maintenance job runs the statement. A user's job has a write ID. */
  public boolean isMaintenance() {
    return origin().kind() == Origin.Kind.JOB && request.writeId() == null;
  }

  /** Returns whether no user waits for the query, so that it yields to interactive queries. */
  public boolean isBackground() {
    return switch (origin().kind()) {
      case JOB, SYSTEM -> true;
      case NOTEBOOK, REPORT -> caller().unattended();
      // The caller of a guest link is unattended too, but a user waits for its charts.
      case DASHBOARD, CONSOLE, CLI, REST, FLIGHT_SQL, POSTGRES, MCP, PREVIEW, WEB, EXPORT -> false;
    };
  }

  /** Returns the namespace of unqualified table names; never null. */
  public String defaultNamespace() {
    return request.defaultNamespace() == null ? "default" : request.defaultNamespace();
  }
}
