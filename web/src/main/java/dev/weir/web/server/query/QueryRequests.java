package dev.weir.web.server.query;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.JsonParameters;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.script.SqlScript;
import dev.weir.web.background.ExportService;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts REST request bodies to gateway requests. */
final class QueryRequests {
  /**
   * The values that a REST caller may set in the {@code origin} field. Other origins are reserved
   * for Weir's own components.
   */
  private static final Set<String> ORIGINS = Set.of("CONSOLE", "CLI", "REST", "PREVIEW");

  /** Maximum number of queries in one prefetch request: half of a cluster's default queue limit. */
  private static final int WARMED_MAX = 100;

  private static final Pattern ID = Pattern.compile("[A-Za-z0-9_-]{1,64}");

  private QueryRequests() {}

  /**
   * Returns the caller in the session and transaction of a request.
   *
   * @throws WeirException BAD_REQUEST if an ID is malformed, or a transaction has no session
   */
  static Caller inSession(Caller caller, @Nullable String session, @Nullable String transaction) {
    requireId(
        "session",
        session,
        "Use a random ID of up to 64 letters, digits, - and _, such as a UUID.");
    requireId("transaction", transaction, "Send the ID that BEGIN returned, or omit the field.");
    if (transaction != null && session == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The request has a 'transaction' but no 'session'.",
          "Send the session ID with which BEGIN was submitted.");
    }
    return caller.withSession(session).withTransaction(transaction);
  }

  private static void requireId(String field, @Nullable String id, String hint) {
    if (id != null && !ID.matcher(id).matches()) {
      throw new WeirException(ErrorCode.BAD_REQUEST, "'" + field + "' is not a valid ID.", hint);
    }
  }

  private static void requireNoSession(SubmitQuery body) {
    if (body.session() != null
        || body.transaction() != null
        || SqlScript.needsSession(requireSql(body.sql()))) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "A background job has no session, so it cannot use transactions, temporary tables or PREPARE.",
          "Run the statement in the foreground.");
    }
  }

  static QueryRequest of(Caller caller, SubmitQuery body) {
    boolean onlyIfRunning = Boolean.TRUE.equals(body.onlyIfRunning());
    if (Boolean.TRUE.equals(body.async())) {
      requireNoSession(body);
      if (onlyIfRunning) {
        throw new WeirException(
            ErrorCode.BAD_REQUEST,
            "A background job waits for its cluster, so it cannot use 'onlyIfRunning'.",
            "Omit 'onlyIfRunning' or 'async'.");
      }
    }
    return new QueryRequest(
            inSession(caller, body.session(), body.transaction()),
            requireSql(body.sql()),
            JsonParameters.convert(body.parameters()),
            List.of(),
            body.namespace(),
            origin(body.origin()),
            body.cluster(),
            instant(body.asOf()),
            notNegative("timeoutMillis", body.timeoutMillis()),
            notNegative("rowsMax", body.rowsMax()),
            body.cache() == null || body.cache())
        .withTimeZone(ExportService.zone(body.timeZone()))
        .withOnlyIfRunning(onlyIfRunning);
  }

  static QueryRequest of(Caller caller, DescribeStatement body) {
    return QueryRequest.of(
            inSession(caller, body.session(), body.transaction()),
            requireSql(body.sql()),
            Origin.of(Origin.Kind.CONSOLE))
        .withDefaultNamespace(body.namespace())
        .withCluster(body.cluster());
  }

  static List<DescribeStatement> describeRequests(WarmQueries body) {
    List<String> queries = body.queries();
    if (queries == null || queries.isEmpty() || queries.size() > WARMED_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The field 'queries' is empty or has too many statements.",
          "Send 1 to " + WARMED_MAX + " statements.");
    }
    return queries.stream()
        .map(sql -> new DescribeStatement(sql, body.namespace(), null, null, body.cluster()))
        .toList();
  }

  /** Throws unless the statement is a query, because data can be prefetched only for queries. */
  static void requireQuery(StatementDescription statement) {
    if (!statement.kind().equals("SELECT")) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "Only queries can be warmed, but one of the statements is " + statement.kind() + ".",
          "Remove statements other than SELECT from 'queries'.");
    }
  }

  static List<QueryRequest> explainRequests(Caller caller, WarmQueries body) {
    return body.queries().stream()
        .map(
            sql ->
                QueryRequest.of(caller, "EXPLAIN " + sql, Origin.of(Origin.Kind.REST))
                    .withDefaultNamespace(body.namespace())
                    .withCluster(body.cluster())
                    .withoutCache())
        .toList();
  }

  private static String requireSql(@Nullable String sql) {
    if (sql == null || sql.isBlank()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST, "The field 'sql' is missing.", "Set 'sql' to a single statement.");
    }
    return sql;
  }

  private static Origin origin(@Nullable String kind) {
    if (kind == null) {
      return Origin.of(Origin.Kind.REST);
    }

    if (!ORIGINS.contains(kind)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The origin '" + kind + "' is unknown.",
          "Omit 'origin', or set it to CONSOLE, CLI, REST or PREVIEW.");
    }
    return Origin.of(Origin.Kind.valueOf(kind));
  }

  private static @Nullable Instant instant(@Nullable String text) {
    try {
      return text == null ? null : Instant.parse(text);
    } catch (DateTimeParseException malformed) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'asOf' is not a valid ISO 8601 timestamp: " + text,
          "Use a UTC timestamp such as 2026-01-31T12:00:00Z.",
          malformed);
    }
  }

  private static long notNegative(String field, @Nullable Long value) {
    if (value != null && value < 0) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'" + field + "' must not be negative.",
          "Specify a non-negative number, or omit the field to use its default.");
    }
    return value == null ? 0 : value;
  }
}
