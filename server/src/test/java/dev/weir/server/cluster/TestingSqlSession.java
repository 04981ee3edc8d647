package dev.weir.server.cluster;

import static dev.weir.server.testing.TestingQueryRunner.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.server.testing.TestingQueryRunner;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** A SQL client with a session, which sends each statement to the next of its gateways. */
final class TestingSqlSession {
  private final List<? extends QueryGateway> gateways;
  private Caller caller;
  private int sent;

  TestingSqlSession(Caller user, List<? extends QueryGateway> gateways) {
    this.gateways = gateways;
    this.caller =
        user.scope().session() == null ? user.withSession(UUID.randomUUID().toString()) : user;
  }

  Caller caller() {
    return caller;
  }

  QueryHandle submit(String sql) {
    QueryRequest request = TestingQueryRunner.request(caller, sql);
    if (sql.equals("COMMIT") || sql.equals("ROLLBACK")) {
      caller = caller.withTransaction(null);
    }
    QueryHandle result = gateways.get(sent++ % gateways.size()).run(request);
    if (sql.equals("BEGIN")) {
      caller = caller.withTransaction(json(result).replaceAll("[\\[\\]\"]", ""));
    }
    return result;
  }

  TestingSqlSession run(String... statements) {
    for (String sql : statements) {
      submit(sql);
    }
    return this;
  }

  /** Returns a statement's rows as JSON without quotes. */
  String rows(String sql) {
    return json(submit(sql)).replace("\"", "");
  }

  /** Returns a query's rows with all tables read at one time, as a report reads them. */
  String rowsAsOf(Instant time, String sql) {
    Origin origin = Origin.of(Origin.Kind.CONSOLE);
    return json(
        gateways
            .getFirst()
            .run(
                new QueryRequest(
                    caller, sql, List.of(), List.of(), "default", origin, null, time, 0, 0, true)));
  }

  /** Asserts that a statement fails with the code, and returns the message. */
  String fails(String sql, ErrorCode code) {
    WeirException failure = catchThrowableOfType(WeirException.class, () -> submit(sql));
    assertThat(failure).as(sql).isNotNull();
    assertThat(failure.code()).as("%s: %s", sql, failure.getMessage()).isEqualTo(code);
    return failure.getMessage();
  }
}
