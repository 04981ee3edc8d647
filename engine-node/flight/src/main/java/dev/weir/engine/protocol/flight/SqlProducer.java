package dev.weir.engine.protocol.flight;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.SqlDialect;
import java.util.HashMap;
import java.util.Map;
import org.apache.arrow.flight.CancelFlightInfoRequest;
import org.apache.arrow.flight.CancelStatus;
import org.apache.arrow.flight.CloseSessionRequest;
import org.apache.arrow.flight.CloseSessionResult;
import org.apache.arrow.flight.FlightDescriptor;
import org.apache.arrow.flight.FlightInfo;
import org.apache.arrow.flight.FlightStream;
import org.apache.arrow.flight.GetSessionOptionsRequest;
import org.apache.arrow.flight.GetSessionOptionsResult;
import org.apache.arrow.flight.PutResult;
import org.apache.arrow.flight.Result;
import org.apache.arrow.flight.SchemaResult;
import org.apache.arrow.flight.SessionOptionValue;
import org.apache.arrow.flight.SessionOptionValueFactory;
import org.apache.arrow.flight.SetSessionOptionsRequest;
import org.apache.arrow.flight.SetSessionOptionsResult;
import org.apache.arrow.flight.SetSessionOptionsResult.ErrorValue;
import org.apache.arrow.flight.sql.CancelResult;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionBeginTransactionRequest;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionBeginTransactionResult;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionClosePreparedStatementRequest;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionCreatePreparedStatementRequest;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionEndTransactionRequest;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionEndTransactionRequest.EndTransaction;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandPreparedStatementQuery;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandPreparedStatementUpdate;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementIngest;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementQuery;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementUpdate;
import org.apache.arrow.flight.sql.impl.FlightSql.DoPutUpdateResult;
import org.apache.arrow.flight.sql.impl.FlightSql.TicketStatementQuery;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches Flight SQL calls to their handlers. The enclosing {@link TranslatingProducer}
 * translates exceptions.
 */
final class SqlProducer extends MetadataProducer {
  private static final String OPTION_SCHEMA = "schema";
  private static final String OPTION_CATALOG = "catalog";
  private static final String OPTION_CLUSTER = "cluster";

  private final StatementCalls statements;
  private final FlightSessions sessions;
  private final BufferAllocator allocator;
  private final @Nullable RowPuts rowPuts;

  SqlProducer(
      StatementCalls statements,
      FlightMetadataCalls catalog,
      FlightSessions sessions,
      String version,
      BufferAllocator allocator,
      @Nullable RowPuts rowPuts) {
    super(catalog, sessions, version, allocator);
    this.rowPuts = rowPuts;
    this.statements = statements;
    this.sessions = sessions;
    this.allocator = allocator;
  }

  @Override
  public Runnable acceptPut(
      CallContext context, FlightStream rows, StreamListener<PutResult> response) {
    RowPuts puts = rowPuts;
    return puts == null || rows.getDescriptor().isCommand()
        ? super.acceptPut(context, rows, response)
        : () -> puts.serve(context, rows, response, allocator);
  }

  // Statements

  @Override
  public FlightInfo getFlightInfoStatement(
      CommandStatementQuery command, CallContext context, FlightDescriptor descriptor) {
    return statements.info(
        scope(context, command.getTransactionId()), command.getQuery(), descriptor);
  }

  @Override
  public SchemaResult getSchemaStatement(
      CommandStatementQuery command, CallContext context, FlightDescriptor descriptor) {
    return new SchemaResult(
        statements.schema(scope(context, command.getTransactionId()), command.getQuery()));
  }

  @Override
  public void getStreamStatement(
      TicketStatementQuery ticket, CallContext context, ServerStreamListener listener) {
    statements.stream(
        caller(context), StatementTicket.unpack(ticket.getStatementHandle()), listener);
  }

  @Override
  public Runnable acceptPutStatement(
      CommandStatementUpdate command,
      CallContext context,
      FlightStream rows,
      StreamListener<PutResult> response) {
    CallScope scope = scope(context, command.getTransactionId());
    return () -> respondWithCount(statements.update(scope, command.getQuery()), response);
  }

  @Override
  public Runnable acceptPutStatementBulkIngest(
      CommandStatementIngest command,
      CallContext context,
      FlightStream rows,
      StreamListener<PutResult> response) {
    CallScope scope = scope(context, command.getTransactionId());
    return () -> respondWithCount(statements.ingest(scope, command, rows), response);
  }

  // Prepared statements

  @Override
  public void createPreparedStatement(
      ActionCreatePreparedStatementRequest request,
      CallContext context,
      StreamListener<Result> listener) {
    ByteString transaction = request.getTransactionId();
    Message result =
        statements.prepare(
            scope(context, transaction), request.getQuery(), transaction.toStringUtf8());
    listener.onNext(new Result(Any.pack(result).toByteArray()));
    listener.onCompleted();
  }

  @Override
  public void closePreparedStatement(
      ActionClosePreparedStatementRequest request,
      CallContext context,
      StreamListener<Result> listener) {
    statements.closePrepared(caller(context), request.getPreparedStatementHandle());
    listener.onCompleted();
  }

  @Override
  public FlightInfo getFlightInfoPreparedStatement(
      CommandPreparedStatementQuery command, CallContext context, FlightDescriptor descriptor) {
    return statements.preparedInfo(
        caller(context),
        command.getPreparedStatementHandle(),
        SessionMiddleware.of(context),
        descriptor);
  }

  @Override
  public SchemaResult getSchemaPreparedStatement(
      CommandPreparedStatementQuery command, CallContext context, FlightDescriptor descriptor) {
    return new SchemaResult(
        statements.preparedSchema(caller(context), command.getPreparedStatementHandle()));
  }

  @Override
  public void getStreamPreparedStatement(
      CommandPreparedStatementQuery command, CallContext context, ServerStreamListener listener) {
    Caller caller = caller(context);
    ByteString handle = command.getPreparedStatementHandle();
    statements.stream(
        caller, statements.preparedTicket(caller, handle, SessionMiddleware.of(context)), listener);
  }

  @Override
  public Runnable acceptPutPreparedStatementQuery(
      CommandPreparedStatementQuery command,
      CallContext context,
      FlightStream rows,
      StreamListener<PutResult> response) {
    Caller caller = caller(context);
    return () -> {
      statements.bind(
          caller, command.getPreparedStatementHandle(), SessionMiddleware.of(context), rows);
      response.onCompleted();
    };
  }

  @Override
  public Runnable acceptPutPreparedStatementUpdate(
      CommandPreparedStatementUpdate command,
      CallContext context,
      FlightStream rows,
      StreamListener<PutResult> response) {
    Caller caller = caller(context);
    SessionMiddleware session = SessionMiddleware.of(context);
    return () ->
        respondWithCount(
            statements.updatePrepared(caller, command.getPreparedStatementHandle(), session, rows),
            response);
  }

  // Transactions

  @Override
  public void beginTransaction(
      ActionBeginTransactionRequest request,
      CallContext context,
      StreamListener<ActionBeginTransactionResult> listener) {
    String handle = sessions.begin(caller(context), SessionMiddleware.of(context));
    listener.onNext(
        ActionBeginTransactionResult.newBuilder()
            .setTransactionId(ByteString.copyFromUtf8(handle))
            .build());
    listener.onCompleted();
  }

  @Override
  public void endTransaction(
      ActionEndTransactionRequest request, CallContext context, StreamListener<Result> listener) {
    boolean commit = request.getAction() == EndTransaction.END_TRANSACTION_COMMIT;
    if (!commit && request.getAction() != EndTransaction.END_TRANSACTION_ROLLBACK) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST, "EndTransaction has no action.", "Specify commit or rollback.");
    }
    sessions.end(
        caller(context),
        SessionMiddleware.of(context),
        request.getTransactionId().toStringUtf8(),
        commit);
    listener.onCompleted();
  }

  // Cancellation

  @Override
  public void cancelFlightInfo(
      CancelFlightInfoRequest request, CallContext context, StreamListener<CancelStatus> listener) {
    boolean cancelled = statements.cancel(caller(context), request.getInfo());
    listener.onNext(cancelled ? CancelStatus.CANCELLING : CancelStatus.NOT_CANCELLABLE);
    listener.onCompleted();
  }

  @Override
  public void cancelQuery(
      FlightInfo info, CallContext context, StreamListener<CancelResult> listener) {
    boolean cancelled = statements.cancel(caller(context), info);
    listener.onNext(cancelled ? CancelResult.CANCELLING : CancelResult.NOT_CANCELLABLE);
    listener.onCompleted();
  }

  // Sessions

  @Override
  public void setSessionOptions(
      SetSessionOptionsRequest request,
      CallContext context,
      StreamListener<SetSessionOptionsResult> listener) {
    Map<String, SetSessionOptionsResult.Error> errors = new HashMap<>();
    request
        .getSessionOptions()
        .forEach(
            (name, value) -> {
              ErrorValue error = setOption(name, value, context);
              if (error != null) {
                errors.put(name, new SetSessionOptionsResult.Error(error));
              }
            });
    listener.onNext(new SetSessionOptionsResult(errors));
    listener.onCompleted();
  }

  @Override
  public void getSessionOptions(
      GetSessionOptionsRequest request,
      CallContext context,
      StreamListener<GetSessionOptionsResult> listener) {
    Map<String, SessionOptionValue> options = new HashMap<>();
    options.put(
        OPTION_CATALOG,
        SessionOptionValueFactory.makeSessionOptionValue(FlightMetadataCalls.CATALOG));
    String schema = SessionMiddleware.of(context).schema();
    if (schema != null) {
      options.put(OPTION_SCHEMA, SessionOptionValueFactory.makeSessionOptionValue(schema));
    }
    String cluster = SessionMiddleware.of(context).cluster();
    if (!cluster.isEmpty()) {
      options.put(OPTION_CLUSTER, SessionOptionValueFactory.makeSessionOptionValue(cluster));
    }
    SqlDialect dialect = SessionMiddleware.of(context).dialect();
    if (dialect != SqlDialect.DUCKDB) {
      options.put(
          SqlDialect.SETTING,
          SessionOptionValueFactory.makeSessionOptionValue(dialect.settingValue()));
    }
    listener.onNext(new GetSessionOptionsResult(options));
    listener.onCompleted();
  }

  @Override
  public void closeSession(
      CloseSessionRequest request,
      CallContext context,
      StreamListener<CloseSessionResult> listener) {
    sessions.close(caller(context), SessionMiddleware.of(context));
    SessionMiddleware.of(context).setSchema(null);
    SessionMiddleware.of(context).setCluster("");
    SessionMiddleware.of(context).setDialect(null);
    listener.onNext(new CloseSessionResult(CloseSessionResult.Status.CLOSED));
    listener.onCompleted();
  }

  @Override
  public void close() {}

  private void respondWithCount(long rows, StreamListener<PutResult> response) {
    byte[] result = DoPutUpdateResult.newBuilder().setRecordCount(rows).build().toByteArray();
    try (ArrowBuf buffer = allocator.buffer(result.length)) {
      buffer.writeBytes(result);
      response.onNext(PutResult.metadata(buffer));
    }
    response.onCompleted();
  }

  private @Nullable ErrorValue setOption(
      String name, SessionOptionValue value, CallContext context) {
    SessionMiddleware session = SessionMiddleware.of(context);
    String text = value.acceptVisitor(new StringOptionVisitor());
    return switch (name) {
      case OPTION_SCHEMA -> {
        if (text == null && !value.isEmpty()) {
          yield ErrorValue.INVALID_VALUE;
        }
        session.setSchema(text);
        yield null;
      }
      case OPTION_CLUSTER -> {
        if (text == null && !value.isEmpty()) {
          yield ErrorValue.INVALID_VALUE;
        }
        if (text == null || text.isEmpty()) {
          session.setCluster("");
        } else {
          // An unknown cluster fails the whole call, because Flight's per-option error (ErrorValue)
          // has no message in which to list the valid clusters.
          statements.useCluster(scope(context), text);
        }
        yield null;
      }
      case SqlDialect.SETTING -> setDialect(session, value.isEmpty() ? "" : String.valueOf(text));
      case OPTION_CATALOG ->
          FlightMetadataCalls.CATALOG.equals(text) ? null : ErrorValue.INVALID_VALUE;
      default -> ErrorValue.INVALID_NAME;
    };
  }

  private static @Nullable ErrorValue setDialect(SessionMiddleware session, String name) {
    SqlDialect dialect = SqlDialect.find(name).orElse(null);
    if (dialect == null && !name.isEmpty()) {
      return ErrorValue.INVALID_VALUE;
    }
    session.requireCookies();
    session.setDialect(dialect);
    return null;
  }
}
