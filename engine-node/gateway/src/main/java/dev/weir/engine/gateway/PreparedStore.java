package dev.weir.engine.gateway;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.ChangePreparedSqlRequest;
import dev.weir.contracts.meta.v1.LoadPreparedSqlRequest;
import dev.weir.contracts.meta.v1.PreparedSql;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.command.PreparedSyntax;
import dev.weir.engine.analyzer.command.parse.PreparedParser;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores the PREPARE statements of sessions in meta, so that any gateway can run them. Thread-safe.
 */
record PreparedStore(MetaServiceCalls meta) {
  void put(String name, QueryRequest prepare) {
    change(
        prepare.caller(),
        ChangePreparedSqlRequest.newBuilder()
            .setPut(
                PreparedSql.newBuilder()
                    .setName(name)
                    .setSql(prepare.sql())
                    .setDialect(prepare.dialect().settingValue())));
  }

  /**
   * @param name null for all statements
   */
  void remove(@Nullable String name, Caller caller) {
    ChangePreparedSqlRequest.Builder request = ChangePreparedSqlRequest.newBuilder();
    change(caller, name == null ? request.setRemoveAll(true) : request.setRemove(name));
  }

  PreparedText load(String name, Caller caller) {
    LoadPreparedSqlRequest request =
        LoadPreparedSqlRequest.newBuilder().setScope(Scopes.of(caller)).setName(name).build();
    PreparedSql stored = meta.call(stub -> stub.loadPreparedSql(request));
    return new PreparedText(
        (PreparedSyntax.Prepare) Objects.requireNonNull(PreparedParser.parse(stored.getSql())),
        SqlDialect.find(stored.getDialect()).orElseThrow());
  }

  private void change(Caller caller, ChangePreparedSqlRequest.Builder request) {
    // The session belongs to the principal, not to the viewer.
    caller.requireNoViewer();
    meta.call(stub -> stub.changePreparedSql(request.setScope(Scopes.of(caller)).build()));
  }
}
