package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.script.SqlScript;
import dev.weir.engine.protocol.postgres.type.DataRows;
import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.engine.protocol.postgres.type.PgValue;
import dev.weir.engine.protocol.postgres.wire.ClientChannel;
import dev.weir.engine.protocol.postgres.wire.ErrorReport;
import dev.weir.engine.protocol.postgres.wire.Formats;
import dev.weir.engine.protocol.postgres.wire.Frame;
import dev.weir.engine.protocol.postgres.wire.FrontendMessage;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.MessageParser;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Responds to the messages of a signed-in client: the simple and the extended query protocol. Not
 * thread-safe.
 */
public final class MessageHandler {
  private static final int STATEMENTS_MAX = 10_000;

  private final SessionState session;
  private final Transaction transaction;
  private final ClientChannel client;
  private final MessageBuffer out = new MessageBuffer();
  private final PreparedObjects prepared;
  private final ControlStatements controls;
  private final PortalRunner runner;
  private final PendingInserts inserts;

  /** After an error in the extended protocol, all messages up to the next Sync are discarded. */
  private boolean skipping;

  private boolean ready;

  /** The origin of the current statement. */
  private ClientText source = ClientText.NONE;

  public MessageHandler(SessionState session, ClientChannel client) {
    this.session = session;
    this.transaction = session.transaction();
    this.client = client;
    this.prepared = new PreparedObjects(client.memory());
    this.controls = new ControlStatements(session, prepared);
    this.runner = new PortalRunner(session, prepared, controls, client, out);
    this.inserts = new PendingInserts(session, prepared, client, out);
  }

  /** Tells the client that it is signed in, and gives it the key for cancel requests. */
  public void greet(int secret) {
    int start = out.beginMessage('R');
    out.int32(0);
    out.endMessage(start);
    session.parameters().report(out);
    start = out.beginMessage('K');
    out.int32(session.processId());
    out.int32(secret);
    out.endMessage(start);
    readyForQuery();
  }

  /**
   * Handles one message.
   *
   * @throws IOException if the client has disconnected or stalled
   */
  public void handle(Frame frame) throws IOException {
    char type = frame.type();
    if (skipping && type != Frame.SYNC && type != Frame.TERMINATE) {
      return;
    }
    client.awaitWritable(false);
    boolean endsCycle = type == Frame.QUERY || type == Frame.SYNC || type == Frame.FUNCTION_CALL;
    ready = false;
    try {
      dispatch(MessageParser.parse(frame), frame.body().length);
      if (!endsCycle) {
        inserts.limitOutput();
      } else if (transaction.isBlock()) {
        inserts.respond();
      } else {
        inserts.writeLast();
        controls.endTransaction(true);
      }
    } catch (RuntimeException | OutOfMemoryError failure) {
      fail(failure);
      skipping = true;
    }
    source = ClientText.NONE;
    session.submitted("");
    if (endsCycle) {
      readyForQuery();
    } else if (hasChunk()) {
      client.send(out);
    }
  }

  private boolean hasChunk() {
    return out.size() >= MessageBuffer.CHUNK_BYTES && !inserts.withholdsOutput();
  }

  private void dispatch(FrontendMessage message, int length) throws IOException {
    switch (message) {
      case FrontendMessage.Query query -> query(query.sql());
      case FrontendMessage.Parse parse -> parse(parse);
      case FrontendMessage.Bind bind -> bind(bind, length);
      case FrontendMessage.Describe describe when describe.portal() ->
          describePortal(describe.name());
      case FrontendMessage.Describe describe ->
          describeStatement(prepared.statement(describe.name()));
      case FrontendMessage.Execute execute -> execute(execute, false);
      case FrontendMessage.Close close -> close(close);
      case FrontendMessage.Signal.FLUSH -> {
        inserts.respond();
        client.endStatements();
        client.send(out);
      }
      case FrontendMessage.Signal.TERMINATE -> {
        inserts.discard();
        client.send(out);
        client.close();
      }
      case FrontendMessage.Password password ->
          client.fail(ErrorReport.of(PgException.protocolViolation("unexpected password message")));
      // Sync needs no action here. COPY messages still arrive after a COPY has failed.
      default -> {}
    }
  }

  private void query(String sql) throws IOException {
    prepared.closeStatement("");
    prepared.closePortal("");
    source = new ClientText(sql);
    session.submitted(sql);
    List<SqlScript.Statement> statements = Refusals.recording(session, sql, () -> split(sql));
    if (statements.isEmpty()) {
      out.message('I');
    }
    for (int i = 0; i < statements.size(); i++) {
      int offset = statements.get(i).offset();
      source = new ClientText(sql, offset, offset + statements.get(i).sql().length());
      Prepared statement = runner.prepare(statements.get(i).sql(), List.of());
      if (statement.parameterCount() > 0) {
        throw Refusals.recorded(
            session,
            statements.get(i).sql(),
            new PgException(
                SqlState.UNDEFINED_PARAMETER,
                "the statement has parameters, but a simple query has no values for them",
                "Use a prepared statement."));
      }
      transaction.expectMore(i < statements.size() - 1);
      run(portalOf(statement, List.of(), null), 0, true);
      if (hasChunk()) {
        client.send(out);
        client.awaitWritable(true);
      }
    }
  }

  private static List<SqlScript.Statement> split(String sql) {
    SqlLexer lexer = new SqlLexer(sql.length() > STATEMENTS_MAX ? sql : "");
    int separators = 0;
    for (Token token = lexer.next(); token.kind() != Token.Kind.END; token = lexer.next()) {
      if (token.isSymbol(';') && ++separators > STATEMENTS_MAX) {
        throw new PgException(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "the query has more than " + STATEMENTS_MAX + " statements",
            "Send the statements in several queries.");
      }
    }
    return SqlScript.split(sql);
  }

  private void parse(FrontendMessage.Parse parse) {
    if (parse.name().isEmpty()) {
      prepared.closeStatement("");
    }
    source = new ClientText(parse.sql());
    List<SqlScript.Statement> statements =
        Refusals.recording(session, parse.sql(), () -> split(parse.sql()));
    if (statements.size() > 1) {
      throw Refusals.recorded(
          session,
          parse.sql(),
          new PgException(
              SqlState.SYNTAX_ERROR,
              "cannot insert multiple commands into a prepared statement",
              "Prepare each statement on its own."));
    }
    // The leading text stays, so that the position of a later error refers to the client's text.
    String sql =
        statements.stream()
            .map(only -> parse.sql().substring(0, only.offset()).replace(';', ' ') + only.sql())
            .findFirst()
            .orElse("");
    prepared.add(parse.name(), runner.prepare(sql, parse.parameterOids()));
    inserts.parsed(parse.name());
    out.message('1');
  }

  private void bind(FrontendMessage.Bind bind, int length) throws IOException {
    if (bind.portal().isEmpty()) {
      prepared.closePortal("");
    }
    Prepared statement = use(prepared.statement(bind.statement()));
    if (bind.values().size() != statement.parameterCount()) {
      throw PgException.protocolViolation(
          "the Bind message has %d parameters, but the statement requires %d"
              .formatted(bind.values().size(), statement.parameterCount()));
    }
    bind.parameterFormats().requireCount(bind.values().size());
    if (statement.hasUnknownTypes()) {
      List<PgColumn> unused = describe(statement);
    }
    List<PgValue> values = statement.decode(bind, session.decoder());
    prepared.add(bind.portal(), portalOf(statement, values, bind.resultFormats()), length);
    out.message('2');
  }

  private Portal portalOf(Prepared statement, List<PgValue> values, @Nullable Formats formats)
      throws IOException {
    // An argument in parentheses or a call of a macro may read the pending rows.
    if (statement.statement() instanceof ClientStatement.Execute execute
        && execute.arguments().stream()
            .anyMatch(each -> TokenSpan.of(each).stream().anyMatch(token -> token.isSymbol('(')))) {
      inserts.write();
    }
    return runner.bind(statement, values, formats);
  }

  private List<PgColumn> describe(Prepared statement) throws IOException {
    if (statement.statement().returnsRows()) {
      // The columns of PIVOT depend on the rows.
      inserts.write();
      return runner.describe(statement);
    }
    inserts.inferTypes(statement, () -> runner.describe(statement));
    return List.of();
  }

  private void describeStatement(Prepared statement) throws IOException {
    Prepared resolved = runner.resolve(use(statement));
    List<PgColumn> columns = describe(resolved);
    int start = out.beginMessage('t');
    out.int16(statement.parameterCount());
    for (int i = 0; i < statement.parameterCount(); i++) {
      out.int32(statement.oid(i));
    }
    out.endMessage(start);
    if (resolved.statement().returnsRows()) {
      resolved.reported(columns, true);
      DataRows.describe(columns, Formats.TEXT, out);
    } else {
      out.message('n');
    }
  }

  private void describePortal(String name) throws IOException {
    Portal portal = prepared.portal(name);
    Prepared statement = use(portal.prepared());
    if (!statement.statement().returnsRows() && portal.declared() == null) {
      out.message('n');
      return;
    }
    List<PgColumn> columns = portal.columns();
    if (columns == null) {
      // Most drivers send Execute next. Its result has the columns, which saves a round of
      // planning.
      FrontendMessage.Execute next = portal.isStarted() ? null : peekExecute();
      if (next != null && next.portal().equals(name) && client.poll() != null) {
        execute(next, true);
        return;
      }
      columns =
          statement.isDescribed() && !(statement.statement() instanceof ClientStatement.Fetch)
              ? Objects.requireNonNull(statement.columns())
              : describe(statement);
      portal.columns(columns);
      statement.reported(columns, false);
    }
    DataRows.describe(columns, portal.formats(), out);
  }

  private FrontendMessage.@Nullable Execute peekExecute() {
    Frame next = client.peek();
    return next != null && next.type() == Frame.EXECUTE
        ? (FrontendMessage.Execute) MessageParser.parse(next)
        : null;
  }

  private void execute(FrontendMessage.Execute execute, boolean describe) throws IOException {
    Portal portal = prepared.portal(execute.portal());
    use(portal.prepared());
    Frame next = client.peek();
    boolean more = next == null || next.type() != Frame.SYNC;
    transaction.expectMore(more);
    run(portal, execute.rowsMax(), describe);
    // A full inbox stops the reading, so only sending reveals that the client of a batch has gone.
    if (more
        && !inserts.withholdsOutput()
        && portal.prepared().statement() instanceof ClientStatement.Sql) {
      client.send(out);
    }
  }

  private void run(Portal portal, int rowsMax, boolean describe) throws IOException {
    if (inserts.add(portal, source)) {
      return;
    }
    switch (portal.prepared().statement()) {
      case ClientStatement.End(boolean commit) when commit -> writeBeforeCommit();
      // All pending executions follow the last savepoint, because SAVEPOINT writes the earlier
      // ones.
      case ClientStatement.End _, ClientStatement.RollbackTo _ -> {
        inserts.respond();
        inserts.discard();
      }
      case ClientStatement.Savepoint savepoint -> writeBeforeSavepoint(savepoint.name());
      default -> inserts.write();
    }
    runner.execute(portal, rowsMax, describe);
  }

  /** If an execution that was acknowledged fails, then COMMIT fails, which ends the transaction. */
  private void writeBeforeCommit() throws IOException {
    boolean acknowledged = !inserts.withholdsOutput();
    try {
      inserts.write();
    } catch (RuntimeException | OutOfMemoryError failure) {
      if (acknowledged) {
        rollBack();
      }
      throw failure;
    }
  }

  /**
   * Some drivers set a savepoint of one name before every statement, and roll back to it after an
   * error. If an acknowledged execution fails here, that rollback must fail too: the previous
   * savepoint of the name precedes the execution, so the client would commit without its rows.
   */
  private void writeBeforeSavepoint(String name) throws IOException {
    boolean acknowledged = !inserts.withholdsOutput();
    try {
      inserts.write();
    } catch (RuntimeException | OutOfMemoryError failure) {
      if (acknowledged) {
        transaction.removeSavepoints(name);
      }
      throw failure;
    }
  }

  private Prepared use(Prepared statement) {
    source = new ClientText(statement.sql());
    if (!statement.statement().endsFailure()) {
      transaction.requireNotFailed();
    }
    return statement;
  }

  private void close(FrontendMessage.Close close) {
    if (close.portal()) {
      prepared.closePortal(close.name());
    } else {
      prepared.closeStatement(close.name());
    }
    out.message('3');
  }

  /**
   * Reports an error and aborts the transaction. A token that is no longer valid ends the session.
   */
  private void fail(Throwable raised) throws IOException {
    Throwable failure = raised;
    String submitted = session.submitted();
    try {
      inserts.respond();
    } catch (RuntimeException | OutOfMemoryError earlier) {
      failure = earlier;
      submitted = session.submitted();
    }
    inserts.discard();
    ClientText text = Objects.requireNonNullElse(inserts.takeFailed(), source);
    ErrorReport report = ErrorReport.of(failure, session.dialect());
    if (failure instanceof WeirException known && known.code() == ErrorCode.UNAUTHENTICATED) {
      client.send(out);
      client.fail(report);
      return;
    }
    if (failure instanceof PgException refusal && !text.statement().isEmpty()) {
      record(text.statement(), refusal);
    }
    session.writeWarnings(out);
    SourcePosition position = failure instanceof WeirException known ? known.position() : null;
    report.withPosition(position == null ? 0 : text.indexOf(position, submitted)).writeError(out);
    client.send(out);
    transaction.fail();
    if (!transaction.isBlock()) {
      rollBack();
    }
  }

  private void record(String sql, PgException refusal) {
    try {
      PgException unused = Refusals.recorded(session, sql, refusal);
    } catch (WeirException unrecorded) {
      session.warn("the statement is missing from the query history: " + unrecorded.getMessage());
    }
  }

  private void rollBack() {
    try {
      controls.endTransaction(false);
    } catch (WeirException rollback) {
      session.warn("the transaction is rolled back at its idle timeout: " + rollback.getMessage());
    }
  }

  private void readyForQuery() {
    session.writeWarnings(out);
    session.parameters().report(out);
    int start = out.beginMessage('Z');
    out.int8(transaction.status());
    out.endMessage(start);
    skipping = false;
    ready = true;
    session.expireAuthentication();
    client.endStatements();
    client.send(out);
  }

  /** Prepares the session to wait for the client. */
  public void pause() {
    if (!inserts.withholdsOutput()) {
      client.send(out);
      out.shrink();
    }
    session.expireAuthentication();
  }

  /**
   * Returns whether closing the connection would interrupt neither a statement nor a transaction.
   */
  public boolean isIdle() {
    return ready && !transaction.isBlock();
  }

  /** Stops the session's queries, rolls back its transaction and drops its temporary tables. */
  public void close() {
    inserts.discard();
    prepared.closePortals();
    session.close();
  }
}
