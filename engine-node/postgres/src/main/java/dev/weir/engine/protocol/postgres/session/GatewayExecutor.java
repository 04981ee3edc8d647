package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.script.SqlScript;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.SettingCommand;
import dev.weir.engine.analyzer.command.parse.CommandParser;
import dev.weir.engine.dialect.LockingClause;
import dev.weir.engine.gateway.EngineGateway;
import dev.weir.engine.protocol.driver.FirstValue;
import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.result.BatchSink;
import dev.weir.sql.SqlText;
import dev.weir.types.PgType;
import java.io.IOException;
import java.util.Set;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/** Runs statements on the gateway, in the transaction of their session. */
public final class GatewayExecutor implements StatementExecutor {

  private final EngineGateway gateway;

  public GatewayExecutor(EngineGateway gateway) {
    this.gateway = gateway;
  }

  @Override
  public Descriptor descriptor(PgRequest request) {
    return gateway.descriptor(toGateway(request, translate(request).sql()));
  }

  @Override
  public PgDescription describe(PgRequest request) {
    StatementDescription description =
        gateway.describe(toGateway(request, translate(request).sql()));
    return new PgDescription(
        description.parameterTypes().stream().map(PgType::of).toList(),
        description.columns().stream().map(PgColumn::of).toList(),
        description.guesses());
  }

  @Override
  public void execute(PgRequest request, BatchSink sink) {
    SessionState session = (SessionState) request.session();
    DriverValues.Translation translation = translate(request);
    Descriptor statement = gateway.descriptor(toGateway(request, translation.sql()));
    if (statement.kind().equals(QueryStatus.USE_CLUSTER_KIND)) {
      useCluster(request, sink);
      return;
    }
    if (statement.kind().equals(QueryStatus.USE_NAMESPACE_KIND)) {
      FirstValue namespace = new FirstValue();
      stream(toGateway(request, request.sql()), request, namespace);
      String shown = session.dialect().shownName(namespace.value());
      String unused = session.set(Setting.SEARCH_PATH, SqlText.readable(shown), false);
      return;
    }
    boolean writes = statement.effect().writes();
    if (writes) {
      try {
        session.transaction().beforeWrite(session.caller(), statement);
      } catch (PgException refusal) {
        throw Refusals.recorded(session, request.sql(), refusal);
      }
      if (SqlScript.createsTemporaryTable(request.sql())) {
        session.mayHaveTemporaryTables();
      }
    } else {
      session.transaction().beforeRead(session.caller());
    }
    if (session.dialect() != SqlDialect.DUCKDB && LockingClause.find(request.sql()).isPresent()) {
      session.transaction().beforeLockingRead(session.caller());
    }
    stream(
        toGateway(request, translation.sql()),
        request,
        writes ? new WriteResultSink(session.transaction(), sink) : sink);
    translation.warnings().forEach(session::warn);
  }

  /** Validates the cluster outside the transaction, because no transaction can contain that. */
  private void useCluster(PgRequest request, BatchSink sink) {
    PgSession session = request.session();
    Caller caller = session.caller().withTransaction(null);
    stream(QueryRequest.of(caller, request.sql(), Origin.POSTGRES), request, sink);
    if (CommandParser.parse(request.sql()).orElseThrow() instanceof SettingCommand.UseCluster use) {
      String unused = session.set(Setting.CLUSTER, use.cluster(), false);
    }
  }

  private void stream(QueryRequest query, PgRequest request, BatchSink sink) {
    gateway.stream(query, sink, handle -> request.onCancel().accept(handle::cancel))
        .warnings()
        .forEach(request.session()::warn);
  }

  private DriverValues.Translation translate(PgRequest request) {
    QueryRequest original = request.session().request(request.sql(), request.parameters());
    if (gateway.usesTrino(original) && gateway.descriptor(original).execution().queryOnTrino()) {
      return new DriverValues.Translation(request.sql(), Set.of());
    }
    return DriverValues.translate(
        request.sql(),
        request.parameters(),
        request.session().timeZone(),
        request.session().dialect());
  }

  private static QueryRequest toGateway(PgRequest request, String sql) {
    ((SessionState) request.session()).submitted(sql);
    QueryRequest query = request.session().request(sql, request.parameters());
    return request.parameterRows() == null
        ? query
        : query.withParameterRows(request.parameterRows());
  }

  /**
   * Records a write as soon as its result begins. The transaction has its changes even if the rows
   * of RETURNING cannot be sent or are never fetched.
   */
  private record WriteResultSink(Transaction transaction, BatchSink next) implements BatchSink {
    @Override
    public void start(Schema schema) throws IOException {
      transaction.afterWrite();
      next.start(schema);
    }

    @Override
    public void batch(VectorSchemaRoot batch) throws IOException {
      next.batch(batch);
    }

    @Override
    public int offer(VectorSchemaRoot batch, int from, long waitNanos) throws IOException {
      return next.offer(batch, from, waitNanos);
    }

    @Override
    public void end() throws IOException {
      next.end();
    }
  }
}
