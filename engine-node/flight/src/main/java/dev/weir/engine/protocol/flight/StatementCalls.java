package dev.weir.engine.protocol.flight;

import com.google.protobuf.ByteString;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.FlightConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.ClientDisconnect;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.StatementEffect;
import dev.weir.contracts.tracing.Tracing;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.SettingCommand;
import dev.weir.engine.analyzer.command.parse.CommandParser;
import dev.weir.engine.gateway.EngineGateway;
import dev.weir.engine.load.upload.CopyStatement;
import dev.weir.engine.protocol.driver.FirstValue;
import dev.weir.engine.protocol.driver.UpdateCount;
import dev.weir.engine.protocol.flight.PreparedStatementRegistry.PreparedStatement;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.BufferedResult;
import dev.weir.sql.SqlText;
import dev.weir.types.ArrowTypeMapping;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.arrow.flight.FlightDescriptor;
import org.apache.arrow.flight.FlightEndpoint;
import org.apache.arrow.flight.FlightInfo;
import org.apache.arrow.flight.FlightProducer.ServerStreamListener;
import org.apache.arrow.flight.FlightStream;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionCreatePreparedStatementResult;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementIngest;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Handles the Flight SQL calls for statements and prepared statements.
 *
 * <p>Updates execute during GetFlightInfo. Queries also start during GetFlightInfo, so that they
 * run while the client makes its DoGet call; their rows are held briefly until that call arrives. A
 * query runs again if its ticket is fetched late, repeatedly or from another server.
 */
final class StatementCalls {
  /** The statements whose setting is stored in the client's cookies. */
  private static final Set<String> SESSION_KINDS =
      Set.of(
          QueryStatus.USE_CLUSTER_KIND,
          QueryStatus.USE_NAMESPACE_KIND,
          SettingCommand.SetDialect.KIND);

  private final FlightConfig config;
  private final EngineGateway gateway;
  private final BufferAllocator allocator;
  private final Executor streams;
  private final FlightSessions sessions;
  private final RunningStatements running;
  private final PreparedStatementRegistry prepared;
  private final BulkIngest ingest;
  private final IngestStager stager;

  /**
   * Creates the handler.
   *
   * @param catalog looks up the target table of an ingest
   * @param stager stages incoming rows
   * @param allocator allocates outgoing batches
   * @param streams threads that may block for as long as a client takes to read
   */
  StatementCalls(
      FlightConfig config,
      EngineGateway gateway,
      RelationCatalog catalog,
      IngestStager stager,
      FlightSessions sessions,
      BufferAllocator allocator,
      Executor streams) {
    this.config = config;
    this.gateway = gateway;
    this.allocator = allocator;
    this.streams = streams;
    this.sessions = sessions;
    this.ingest = new BulkIngest(catalog);
    this.stager = stager;
    this.running = new RunningStatements(config.streamsMax());
    this.prepared =
        new PreparedStatementRegistry(
            config.preparedMaxPerPrincipal(), config.preparedIdleMillis());
  }

  /**
   * Returns the FlightInfo of a query, with its result schema and ticket. If the statement is an
   * update, executes it immediately instead.
   */
  FlightInfo info(CallScope scope, String sql, FlightDescriptor descriptor) {
    Caller caller = scope.caller();
    ClientSession session = scope.session();
    QueryRequest request = request(caller, sql, session, List.of());
    Descriptor parsed = parse(request);
    if (parsed.effect() != StatementEffect.READ_ONLY) {
      return executedInfo(scope, sql, parsed, () -> request(scope, sql), descriptor);
    }
    StatementTicket ticket = StatementTicket.of(sql, session, new byte[0]);
    RunningStatements.Run eager = startEagerly(caller, ticket);
    if (eager == null) {
      return info(ticket, schema(scope, sql), descriptor);
    }
    // The eager run records a failure in the history.
    Supplier<Schema> described =
        () -> ArrowTypeMapping.schemaOf(gateway.describe(request).columns());
    return info(ticket, eager.awaitSchema(described), descriptor);
  }

  /**
   * Returns the schema and ticket of a prepared statement with its most recently bound parameters.
   */
  FlightInfo preparedInfo(
      Caller caller, ByteString handle, SessionMiddleware client, FlightDescriptor descriptor) {
    PreparedStatement statement = prepared.find(handle, caller);
    CallScope scope = sessions.preparedScope(caller, client, statement.transactionHandle());
    StatementTicket ticket = statement.ticket(scope.session());
    if (statement.description().effect() != StatementEffect.READ_ONLY) {
      List<@Nullable Object> bound = FlightParameters.unpack(ticket.parameters(), allocator);
      Supplier<QueryRequest> request = () -> request(scope, statement, bound);
      return executedInfo(scope, ticket.sql(), parse(request.get()), request, descriptor);
    }
    RunningStatements.Run eager = startEagerly(caller, ticket);
    if (eager != null) {
      eager.sink().expectClient();
    }
    return info(ticket, ArrowTypeMapping.schemaOf(statement.columns()), descriptor);
  }

  /** Returns the schema of a statement's result. */
  Schema schema(CallScope scope, String sql) {
    return ArrowTypeMapping.schemaOf(describe(request(scope, sql)).columns());
  }

  /** Returns the schema of a prepared statement's result. */
  Schema preparedSchema(Caller caller, ByteString handle) {
    return ArrowTypeMapping.schemaOf(prepared.find(handle, caller).columns());
  }

  /** Returns the ticket for a prepared statement that the client fetches by handle. */
  StatementTicket preparedTicket(Caller caller, ByteString handle, SessionMiddleware client) {
    PreparedStatement statement = prepared.find(handle, caller);
    return statement.ticket(
        sessions.preparedScope(caller, client, statement.transactionHandle()).session());
  }

  /**
   * Prepares a statement. An update gets an empty result schema, which is how the JDBC driver knows
   * to execute it as an update.
   */
  ActionCreatePreparedStatementResult prepare(
      CallScope scope, String sql, String transactionHandle) {
    StatementDescription description = describe(request(scope, sql));
    ByteString handle =
        prepared.add(scope.caller(), sql, scope.session(), transactionHandle, description);
    Schema result = ArrowTypeMapping.schemaOf(description.columns());
    return ActionCreatePreparedStatementResult.newBuilder()
        .setPreparedStatementHandle(handle)
        .setDatasetSchema(ByteString.copyFrom(result.serializeAsMessage()))
        .setParameterSchema(
            ByteString.copyFrom(
                FlightParameters.schemaOf(description.parameterTypes()).serializeAsMessage()))
        .build();
  }

  void closePrepared(Caller caller, ByteString handle) {
    prepared.close(handle, caller);
  }

  /** Binds the single row of {@code rows} to a prepared query. */
  void bind(Caller caller, ByteString handle, SessionMiddleware client, FlightStream rows) {
    PreparedStatement statement = prepared.find(handle, caller);
    CallScope scope = sessions.preparedScope(caller, client, statement.transactionHandle());
    int bound = 0;
    while (rows.next()) {
      VectorSchemaRoot batch = rows.getRoot();
      bound += batch.getRowCount();
      if (bound > 1) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "More than one row of parameters was bound to a query.",
            "Bind and execute one row at a time. Parameter batches are only supported "
                + "for updates.");
      }
      if (batch.getRowCount() == 1) {
        requireValidParameters(statement, batch);
        statement.bind(FlightParameters.pack(batch), columns(scope, statement, batch));
      }
    }
  }

  /** Returns the result columns, which can depend on the parameter types that the client chose. */
  private List<ResultColumn> columns(
      CallScope scope, PreparedStatement statement, VectorSchemaRoot row) {
    return FlightParameters.matchesAdvertised(
            row.getSchema(), statement.description().parameterTypes())
        ? statement.description().columns()
        : describe(request(scope, statement, FlightParameters.row(row, 0))).columns();
  }

  private static void requireValidParameters(PreparedStatement statement, VectorSchemaRoot bound) {
    int expected = statement.description().parameterTypes().size();
    int actual = bound.getFieldVectors().size();
    if (actual != expected) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the statement has " + expected + " parameters but received " + actual + " values",
          "Bind a value, which may be NULL, to every ? placeholder.");
    }
    FlightParameters.requireExact(statement.description(), bound);
  }

  /** Runs a statement and returns the number of affected rows. */
  long update(CallScope scope, String sql) {
    return execute(scope, sql, parse(request(scope, sql)), () -> request(scope, sql));
  }

  /**
   * Selects the cluster of the client's later calls.
   *
   * @throws WeirException BAD_REQUEST for an unknown cluster, or a client that stores no cookies
   */
  void useCluster(CallScope scope, String name) {
    long unused = update(scope, "USE CLUSTER " + SqlText.string(name));
  }

  /**
   * Runs a statement that returns no rows; it may change the client's session.
   *
   * @param request called once the transaction of the statement is known
   */
  private long execute(
      CallScope scope, String sql, Descriptor parsed, Supplier<QueryRequest> request) {
    if (scope.controlTransaction(parsed.kind())) {
      return 0;
    }
    if (!SESSION_KINDS.contains(parsed.kind())) {
      scope.beforeUpdate(parsed, sql);
      if (parsed.execution().sources().returned() == null) {
        return update(request.get());
      }
      BufferedResult returned = new BufferedResult(config.messageBytesMax());
      QueryStatus unused = runInCall(request.get(), returned);
      return returned.rows();
    }
    SessionMiddleware client = scope.client();
    client.requireCookies();
    FirstValue result = new FirstValue();
    QueryStatus unused = runInCall(request.get(), result);
    switch (CommandParser.parse(sql).orElseThrow()) {
      case SettingCommand.UseCluster use -> client.setCluster(use.cluster());
      case SettingCommand.SetDialect set -> client.setDialect(set.dialect());
      case SettingCommand.UseNamespace _ -> client.setSchema(result.value());
      default -> throw new IllegalStateException("not a session setting: " + parsed.kind());
    }
    return 0;
  }

  /**
   * Runs a prepared statement once per row of parameters, in a single commit if that is equivalent.
   * Runs it once if there are no parameters.
   */
  long updatePrepared(
      Caller caller, ByteString handle, SessionMiddleware client, FlightStream rows) {
    PreparedStatement statement = prepared.find(handle, caller);
    CallScope scope = sessions.preparedScope(caller, client, statement.transactionHandle());
    String sql = statement.sql();
    Supplier<QueryRequest> request = () -> request(scope, statement, List.of());
    Descriptor parsed = parse(request.get());
    if (!rows.next() || rows.getRoot().getFieldVectors().isEmpty()) {
      return execute(scope, sql, parsed, request);
    }
    VectorSchemaRoot batch = rows.getRoot();
    requireValidParameters(statement, batch);
    if (batch.getRowCount() > 1 && gateway.supportsBatch(request.get())) {
      return stager.withStagedParameters(
          caller,
          rows,
          file -> execute(scope, sql, parsed, () -> request.get().withParameterRows(file)));
    }
    long changed = 0;
    do {
      for (int row = 0; row < batch.getRowCount(); row++) {
        List<@Nullable Object> values = FlightParameters.row(batch, row);
        changed += execute(scope, sql, parsed, () -> request(scope, statement, values));
      }
    } while (rows.next());
    return changed;
  }

  /** Loads rows into a table and returns their number. */
  long ingest(CallScope scope, CommandStatementIngest command, FlightStream rows) {
    List<String> columns = rows.getSchema().getFields().stream().map(Field::getName).toList();
    if (command.getTemporary()) {
      scope.createsTemporaryTable();
    }
    CopyStatement copy = ingest.copy(command, scope.caller(), scope.session().namespace(), columns);
    return stager.withStagedFile(scope.caller(), rows, file -> update(scope, copy.from(file)));
  }

  /**
   * Streams the result of a ticket and returns immediately. The query runs on another thread, and
   * is started now unless GetFlightInfo already started it.
   */
  void stream(Caller caller, StatementTicket ticket, ServerStreamListener listener) {
    if (!running.attach(ticket, caller, run -> sinkOf(listener, run))) {
      RunningStatements.Run run = running.begin(ticket, caller);
      boolean unused = run.sink().sendTo(sinkOf(listener, run));
      start(run);
    }
  }

  private StreamSink sinkOf(ServerStreamListener listener, RunningStatements.Run run) {
    return new StreamSink(listener, allocator, config.stalledMillisMax(), run);
  }

  private RunningStatements.@Nullable Run startEagerly(Caller caller, StatementTicket ticket) {
    RunningStatements.Run run = running.beginEager(ticket, caller);
    if (run != null) {
      start(run);
    }
    return run;
  }

  private void start(RunningStatements.Run run) {
    try {
      streams.execute(Tracing.wrap(() -> run(run)));
    } catch (RuntimeException failure) {
      run.close();
      throw failure;
    }
  }

  /** Cancels the running statements of all tickets in {@code info}. */
  boolean cancel(Caller caller, FlightInfo info) {
    boolean cancelled = false;
    for (FlightEndpoint endpoint : info.getEndpoints()) {
      StatementTicket ticket = StatementTicket.unpack(endpoint.getTicket());
      cancelled |= running.cancel(ticket.id(), caller);
    }
    return cancelled;
  }

  private void run(RunningStatements.Run run) {
    StatementTicket ticket = run.ticket();
    DeferredSink sink = run.sink();
    // Closing the run unregisters it, which must not happen before its outcome has been reported to
    // the client.
    try (run) {
      try {
        if (ticket.sql().isEmpty()) {
          BufferedResult.replay(ticket.parameters(), allocator, sink);
        } else {
          List<@Nullable Object> parameters =
              FlightParameters.unpack(ticket.parameters(), allocator);
          gateway.stream(
              request(run.caller(), ticket.sql(), ticket.session(), parameters),
              sink,
              run::started);
        }
        sink.end();
      } catch (Exception | OutOfMemoryError failure) {
        sink.fail(failure);
      }
    }
  }

  private long update(QueryRequest request) {
    UpdateCount count = new UpdateCount();
    QueryStatus unused = runInCall(request, count);
    return count.rows();
  }

  /** Runs a statement within the current call, and cancels it if the client disconnects. */
  private QueryStatus runInCall(QueryRequest request, BatchSink sink) {
    return ClientDisconnect.duringGrpcCall(
        () -> gateway.stream(request, sink, query -> ClientDisconnect.onDisconnect(query::cancel)));
  }

  /**
   * Returns the FlightInfo for an update that was sent as a query, as ADBC's cursor does for every
   * statement. It has an endpoint only if the update returns rows. The update cannot wait for a
   * fetch, since such clients never fetch.
   */
  private FlightInfo executedInfo(
      CallScope scope,
      String sql,
      Descriptor parsed,
      Supplier<QueryRequest> request,
      FlightDescriptor descriptor) {
    if (!parsed.result().returnsRows()) {
      long rows = execute(scope, sql, parsed, request);
      return new FlightInfo(new Schema(List.of()), descriptor, List.of(), -1, rows);
    }
    scope.beforeUpdate(parsed, sql);
    // The statement must run exactly once, so its ticket carries the rows instead of the statement.
    BufferedResult result = new BufferedResult(config.messageBytesMax());
    QueryStatus unused = runInCall(request.get(), result);
    return info(
        StatementTicket.of("", scope.session(), result.toBytes()), result.schema(), descriptor);
  }

  private Descriptor parse(QueryRequest request) {
    return recordingRefusal(request, gateway::descriptor);
  }

  /** Describes a statement for a driver, to which an update has no columns. */
  private StatementDescription describe(QueryRequest request) {
    StatementDescription full = recordingRefusal(request, gateway::describe);
    return parse(request).result().returnsRows()
        ? full
        : new StatementDescription(
                full.kind(), List.of(), full.parameterTypes(), List.of(), null, full.effect())
            .withGuesses(full.guesses());
  }

  private <T> T recordingRefusal(QueryRequest request, Function<QueryRequest, T> step) {
    try {
      return step.apply(request);
    } catch (WeirException refusal) {
      gateway.recordRefusal(request, refusal);
      throw refusal;
    }
  }

  private static FlightInfo info(
      StatementTicket ticket, Schema schema, FlightDescriptor descriptor) {
    return new FlightInfo(schema, descriptor, List.of(new FlightEndpoint(ticket.pack())), -1, -1);
  }

  private static QueryRequest request(CallScope scope, String sql) {
    return request(scope.caller(), sql, scope.session(), List.of());
  }

  private static QueryRequest request(
      CallScope scope, PreparedStatement statement, List<@Nullable Object> parameters) {
    return request(
        scope.caller(),
        statement.sql(),
        statement.session().continuedIn(scope.session()),
        parameters);
  }

  private static QueryRequest request(
      Caller caller, String sql, ClientSession session, List<@Nullable Object> parameters) {
    return QueryRequest.of(session.applyTo(caller), sql, Origin.of(Origin.Kind.FLIGHT_SQL))
        .withReceivesWarnings(false)
        .withParameters(parameters)
        .withDefaultNamespace(session.namespace().isEmpty() ? null : session.namespace())
        .withCluster(session.cluster().isEmpty() ? null : session.cluster())
        .withDialect(session.dialect())
        .withTimeoutMillis(session.timeoutMillis());
  }
}
