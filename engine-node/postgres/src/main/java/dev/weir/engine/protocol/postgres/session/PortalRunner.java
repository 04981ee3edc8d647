package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.tracing.Tracing;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.PreparedSyntax;
import dev.weir.engine.protocol.driver.UpdateCount;
import dev.weir.engine.protocol.postgres.type.DataRows;
import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.engine.protocol.postgres.type.PgValue;
import dev.weir.engine.protocol.postgres.type.ValueEncoders;
import dev.weir.engine.protocol.postgres.wire.Cancellation;
import dev.weir.engine.protocol.postgres.wire.ClientChannel;
import dev.weir.engine.protocol.postgres.wire.Formats;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.engine.result.CommandRows;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Describes and executes the statements of one session, and writes the responses. Not thread-safe.
 */
final class PortalRunner {

  private final SessionState session;
  private final StatementExecutor executor;
  private final ControlStatements controls;
  private final ClientChannel client;
  private final MessageBuffer out;
  private final PreparedObjects objects;
  private final CopyRunner copies;
  private final CursorRunner cursors;

  PortalRunner(
      SessionState session,
      PreparedObjects objects,
      ControlStatements controls,
      ClientChannel client,
      MessageBuffer out) {
    this.session = session;
    this.executor = session.services().executor();
    this.controls = controls;
    this.client = client;
    this.out = out;
    this.copies = new CopyRunner(session, client, out, this::request, this::drain);
    this.objects = objects;
    this.cursors = new CursorRunner(session, objects, client, out, this::drain);
  }

  /** Parses a single statement. */
  Prepared prepare(String sql, List<Integer> parameterOids) {
    return Refusals.recording(
        session,
        sql,
        () -> {
          ClientStatement statement = parse(sql);
          return statement instanceof ClientStatement.Declare declare
              ? new Prepared(requireQuery(declare.query()), statement, parameterOids)
              : new Prepared(sql, statement, parameterOids);
        });
  }

  private String requireQuery(String sql) {
    if (!(parse(sql) instanceof ClientStatement.Sql query
        && query.descriptor().equals(Descriptor.QUERY))) {
      throw new PgException(
          SqlState.SYNTAX_ERROR, "a cursor needs a query", "Write DECLARE … FOR SELECT ….");
    }
    return sql;
  }

  /** Returns the statement that EXECUTE names, and any other statement itself. */
  Prepared resolve(Prepared statement) {
    return statement.statement() instanceof ClientStatement.Execute execute
        ? objects.statement(execute.name())
        : statement;
  }

  /**
   * Creates the portal of a statement.
   *
   * @param formats null in a simple query
   */
  Portal bind(Prepared statement, List<PgValue> values, @Nullable Formats formats)
      throws IOException {
    Formats chosen = Objects.requireNonNullElse(formats, Formats.TEXT);
    if (statement.statement() instanceof ClientStatement.Fetch fetch && formats == null) {
      return new Portal(statement, values, cursors.formatsOf(fetch));
    }
    Prepared resolved = resolve(statement);
    List<PgValue> arguments =
        statement.statement() instanceof ClientStatement.Execute execute
            ? new Arguments(session, client).evaluate(execute, resolved)
            : values;
    resolved.requireExactGuesses(arguments);
    return new Portal(resolved, arguments, chosen);
  }

  /** Runs PREPARE. As in PostgreSQL, it resolves the names and fixes the result columns. */
  private void define(ClientStatement.Prepare definition) {
    Prepared statement = prepare(definition.sql(), definition.parameterOids());
    if (!(statement.statement() instanceof ClientStatement.Sql sql
        && PreparedSyntax.Prepare.KINDS.contains(sql.descriptor().kind()))) {
      throw Refusals.recorded(
          session,
          definition.sql(),
          new PgException(
              SqlState.SYNTAX_ERROR,
              "only a query, INSERT, UPDATE, DELETE or MERGE can be prepared",
              "Run the statement directly."));
    }
    List<PgColumn> columns = describe(statement);
    if (sql.returnsRows()) {
      statement.reported(columns, true);
    }
    objects.add(definition.name(), statement);
  }

  private ClientStatement parse(String sql) {
    ClientStatement own = SessionStatementParser.parse(sql);
    if (own == null || !own.endsFailure()) {
      session.transaction().requireNotFailed();
    }
    return own != null ? own : new ClientStatement.Sql(executor.descriptor(request(sql)));
  }

  /** Infers the unknown parameter types, and returns the columns of a statement that has rows. */
  List<PgColumn> describe(Prepared prepared) {
    PgDescription description =
        switch (prepared.statement()) {
          case ClientStatement.Show show ->
              new PgDescription(
                  List.of(), controls.show(show).columns().stream().map(PgColumn::of).toList());
          case ClientStatement.Sql sql when sql.returnsRows() || prepared.hasUnknownTypes() ->
              Refusals.recording(
                  session, prepared.sql(), () -> executor.describe(request(prepared.typedSql())));
          case ClientStatement.Declare _ when prepared.hasUnknownTypes() ->
              Refusals.recording(
                  session, prepared.sql(), () -> executor.describe(request(prepared.typedSql())));
          case ClientStatement.Fetch fetch when !fetch.move() ->
              new PgDescription(List.of(), cursors.describe(fetch));
          default -> new PgDescription(List.of(), List.of());
        };
    if (prepared.hasUnknownTypes()) {
      prepared.setGuesses(description.guesses());
    }
    prepared.infer(description.parameterTypes());
    return description.columns();
  }

  /**
   * Executes a portal.
   *
   * @param rowsMax the number of rows after which the portal is suspended; 0 for all rows
   * @param describe whether a RowDescription must precede the rows
   */
  void execute(Portal portal, int rowsMax, boolean describe) throws IOException {
    ClientStatement statement = portal.prepared().statement();
    if (!statement.endsFailure()) {
      session.transaction().requireNotFailed();
      client.cancellation().check();
    }
    if (portal.declared() != null) {
      throw new PgException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a cursor from DECLARE cannot be read with an Execute message",
          "Use FETCH.");
    }
    if (statement instanceof ClientStatement.Fetch fetch && !(fetch.move() && portal.isStarted())) {
      String tag = cursors.fetch(portal, fetch, rowsMax, describe && !fetch.move());
      if (tag == null) {
        out.message('s');
      } else {
        complete(tag);
      }
      session.expireAuthentication();
      return;
    }
    if (portal.isStarted()) {
      resume(portal, rowsMax);
      return;
    }
    portal.start();
    switch (statement) {
      case ClientStatement.Empty empty -> out.message('I');
      case ClientStatement.Control control -> {
        try {
          complete(controls.run(control));
        } catch (PgException refusal) {
          throw Refusals.recorded(session, portal.sql(), refusal);
        }
      }
      case ClientStatement.Declare declare -> {
        cursors.declare(portal, declare);
        complete("DECLARE CURSOR");
      }
      case ClientStatement.Prepare definition -> {
        define(definition);
        complete("PREPARE");
      }
      case ClientStatement.Copy copy -> complete("COPY " + copies.run(copy.command()));
      case ClientStatement.Sql sql when !sql.returnsRows() -> {
        UpdateCount count = new UpdateCount();
        executor.execute(request(portal, client.cancellation()), count);
        complete(sql.descriptor().commandTag(count.rows()));
      }
      default -> query(portal, rowsMax, describe);
    }
    session.expireAuthentication();
  }

  private void query(Portal portal, int rowsMax, boolean describe) throws IOException {
    if (writes(portal)) {
      requireCurrent(portal, knownColumns(portal, describe));
    }
    if (rowsMax == 0) {
      RowSink sink = new RowSink(out, this::drain, layout(portal, describe, describe));
      produce(portal, sink, client.cancellation());
      complete(rowsTag(portal, sink.rows()));
      return;
    }
    Cursor cursor = new Cursor(client);
    portal.suspendIn(cursor);
    RowSink.Layout layout = layout(portal, describe, false);
    Cursor.Producer producer =
        (rows, cancellation) ->
            produce(portal, new RowSink(rows, cursor::offer, layout), cancellation);
    session.services().cursors().execute(Tracing.wrap(() -> cursor.produce(producer)));
    client.cancellation().onCancel(cursor::cancel);
    boolean unused = cursor.awaitRows();
    if (describe) {
      DataRows.describe(Objects.requireNonNull(portal.columns()), portal.formats(), out);
    }
    resume(portal, rowsMax);
  }

  private void produce(Portal portal, RowSink sink, Cancellation cancellation) throws IOException {
    if (portal.prepared().statement() instanceof ClientStatement.Show show) {
      CommandRows.write(controls.show(show), session.services().allocator(), sink);
      return;
    }
    try {
      executor.execute(request(portal, cancellation), sink);
    } catch (PgException failure) {
      // The system catalog reports a precise SQLSTATE after the gateway has recorded the query.
      boolean unused = session.markRecorded(failure);
      throw failure;
    }
  }

  /**
   * Returns the layout of a portal's rows. They have the types that the client already knows, or
   * else their own.
   *
   * @param describe whether the client has asked for the portal's columns
   * @param announce whether the layout writes the RowDescription
   */
  private RowSink.Layout layout(Portal portal, boolean describe, boolean announce) {
    ZoneId zone = session.timeZone();
    Prepared prepared = portal.prepared();
    List<PgColumn> known = knownColumns(portal, describe);
    return actual -> {
      if (known != null && writes(portal) && !fit(known, actual)) {
        throw new PgException(
            SqlState.STATEMENT_COMPLETION_UNKNOWN,
            "the statement has run, but its result columns changed in the meantime",
            "Query the table before you repeat the statement.");
      }
      if (known != null && !ColumnNames.match(known, actual)) {
        throw ValueEncoders.staleStatement();
      }
      List<PgColumn> columns = known == null ? actual : known;
      portal.columns(columns);
      if (describe) {
        prepared.reported(columns, false);
      }
      if (announce) {
        DataRows.describe(columns, portal.formats(), out);
      }
      return batch -> DataRows.of(batch, columns, portal.formats(), zone);
    };
  }

  private static @Nullable List<PgColumn> knownColumns(Portal portal, boolean describe) {
    return portal.columns() != null || (describe && !portal.prepared().isDescribed())
        ? portal.columns()
        : portal.prepared().columns();
  }

  /**
   * Drivers repeat a statement that is reported as stale, so a write must be refused before it
   * runs.
   */
  private void requireCurrent(Portal portal, @Nullable List<PgColumn> known) {
    if (known != null && !fit(known, describe(portal.prepared()))) {
      throw ValueEncoders.staleStatement();
    }
  }

  private static boolean fit(List<PgColumn> known, List<PgColumn> actual) {
    return ColumnNames.match(known, actual)
        && IntStream.range(0, known.size())
            .allMatch(
                i ->
                    known.get(i).type().isString()
                        || ValueEncoders.converts(actual.get(i).type(), known.get(i).type()));
  }

  private static boolean writes(Portal portal) {
    return portal.prepared().statement() instanceof ClientStatement.Sql sql
        && sql.descriptor().effect().writes();
  }

  private void resume(Portal portal, int rowsMax) throws IOException {
    if (!portal.prepared().statement().returnsRows()) {
      throw new PgException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the portal has already run",
          "Bind it again.");
    }
    Caller unused = session.caller();
    Cursor cursor = portal.cursor();
    long wanted = rowsMax == 0 ? Long.MAX_VALUE : rowsMax;
    long rows = 0;
    if (cursor != null) {
      client.cancellation().onCancel(cursor::cancel);
      while (rows < wanted && cursor.awaitRows()) {
        rows += cursor.transfer(wanted - rows, out);
        if (out.size() >= MessageBuffer.CHUNK_BYTES) {
          boolean unusedReady = drain(out, Long.MAX_VALUE);
        }
      }
    }
    session.expireAuthentication();
    // As in PostgreSQL, a full part never ends the portal, so the response does not depend on
    // timing.
    if (rows == wanted) {
      out.message('s');
    } else {
      portal.close();
      complete(rowsTag(portal, rows));
    }
  }

  private boolean drain(MessageBuffer full, long waitNanos) throws IOException {
    client.send(full);
    return client.awaitWritable(waitNanos);
  }

  private void complete(String tag) {
    session.writeWarnings(out);
    out.commandComplete(tag);
  }

  private static String rowsTag(Portal portal, long rows) {
    return switch (portal.prepared().statement()) {
      case ClientStatement.Show _ -> "SHOW";
      case ClientStatement.Sql sql when sql.descriptor().effect().writes() ->
          sql.descriptor().commandTag(rows);
      default -> "SELECT " + rows;
    };
  }

  private PgRequest request(String sql) {
    return new PgRequest(sql, List.of(), session, client.cancellation()::onCancel);
  }

  private PgRequest request(Portal portal, Cancellation cancellation) {
    return new PgRequest(portal.sql(), portal.values(), session, cancellation::onCancel);
  }
}
