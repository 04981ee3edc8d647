package dev.weir.server.testing;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** A running warehouse that executes a test's SQL, regardless of how its nodes are assembled. */
public interface TestingQueryRunner {
  Caller ADMIN = TestingCallers.admin("default", "admin", "Admin");

  /** Returns the gateway that receives the statements. */
  QueryGateway sql();

  /** Runs a request to completion. */
  default QueryHandle run(QueryRequest request) {
    return sql().run(request);
  }

  /** Runs a statement to completion as {@link #ADMIN}, without a session. */
  default QueryHandle run(String sql) {
    return run(request(sql));
  }

  /** Like {@link #run(String)}, but returns the rows as JSON. */
  default String rows(String sql) {
    return json(run(sql));
  }

  static QueryRequest request(String sql) {
    return request(ADMIN, sql);
  }

  static QueryRequest request(Caller caller, String sql) {
    return QueryRequest.of(caller, sql, Origin.of(Origin.Kind.CONSOLE));
  }

  /** Returns the first 10,000 rows of a query as JSON. */
  static String json(QueryHandle query) {
    ByteArrayOutputStream rows = new ByteArrayOutputStream();
    try {
      query.writeJsonRows(0, 10_000, rows);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    return rows.toString(StandardCharsets.UTF_8);
  }
}
