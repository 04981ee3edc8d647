package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.caller.Caller;
import dev.weir.engine.protocol.postgres.insert.InsertShape;
import dev.weir.engine.protocol.postgres.wire.ClientChannel;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.types.PgType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The executions of INSERT … VALUES that a session has received but not written, so that they share
 * a snapshot and files. They are written before any other statement runs.
 *
 * <p>The output is withheld from the first execution that has no command tag yet. When the client
 * needs the responses, the executions are written, or else acknowledged if they are in a
 * transaction block and certain to succeed. An error therefore takes the place of the tag of the
 * execution that causes it, and the withheld output after it is dropped. Not thread-safe.
 */
final class PendingInserts {
  private static final long BYTES_MAX = 48 << 20;

  /** The memory that must remain for the connection's next messages. */
  private static final long HEADROOM_BYTES = 8 << 20;

  private static final int WITHHELD_BYTES_MAX = 4 << 20;

  // Approximate heap sizes. A row includes its key in the sets that detect collisions.
  private static final int EXECUTION_BYTES = 120;
  private static final int ROW_BYTES = 120;
  private static final int PARAMETER_BYTES = 60;
  private static final int EXPRESSION_BYTES = 240;

  /**
   * An execution whose response is withheld.
   *
   * @param offset the place of its tag in the output
   * @param parsed the number of statements that were prepared before it while output was withheld
   */
  private record Withheld(PendingInsert execution, int offset, int parsed, ClientText text) {}

  /** A statement's shape, and the inferred types of its simple parameters by index. */
  private record Statement(InsertShape shape, Map<Integer, PgType> types) {}

  private final SessionState session;
  private final PreparedObjects prepared;
  private final ClientChannel client;
  private final MessageBuffer out;
  private List<PendingInsert> executions = new ArrayList<>();
  private List<Withheld> withheld = new ArrayList<>();
  private Map<String, Statement> statements = new HashMap<>();
  private final List<String> parsed = new ArrayList<>();
  private InsertWriter writer;
  private long bytes;
  private long parsedBytes;
  private @Nullable ClientText failed;

  PendingInserts(
      SessionState session, PreparedObjects prepared, ClientChannel client, MessageBuffer out) {
    this.session = session;
    this.prepared = prepared;
    this.client = client;
    this.out = out;
    this.writer = new InsertWriter(session, client);
  }

  /** Returns whether the output must not be sent yet. */
  boolean withholdsOutput() {
    return !withheld.isEmpty();
  }

  /** Takes over an execution. Returns false if the caller must {@link #write} and then run it. */
  boolean add(Portal portal, ClientText text) throws IOException {
    if (portal.isStarted()
        || !isInsert(portal.prepared())
        || (executions.isEmpty() && !session.transaction().mayDeferWrites())) {
      return false;
    }
    client.cancellation().check();
    String sql = portal.prepared().sql();
    Statement known = statements.get(sql);
    InsertShape shape = known == null ? InsertShape.find(sql).orElse(null) : known.shape();
    if (shape == null) {
      return false;
    }
    long size = sizeOf(portal, shape, known == null);
    if (!reserve(size)) {
      write();
      if (!reserve(sizeOf(portal, shape, true))) {
        return false;
      }
    }
    if (!statements.containsKey(sql)) {
      statements.put(sql, new Statement(shape, new HashMap<>()));
    }
    portal.start();
    PendingInsert execution = new PendingInsert(portal, shape);
    executions.add(execution);
    withheld.add(new Withheld(execution, out.size(), parsed.size(), text));
    return true;
  }

  private static boolean isInsert(Prepared statement) {
    return statement.statement() instanceof ClientStatement.Sql sql
        && sql.descriptor().kind().equals("INSERT");
  }

  private long sizeOf(Portal portal, InsertShape shape, boolean newShape) {
    Prepared statement = portal.prepared();
    long size = EXECUTION_BYTES + (long) ROW_BYTES * shape.rowCount();
    if (newShape || !executions.getLast().portal().prepared().equals(statement)) {
      size += statement.sql().length() + (long) Integer.BYTES * statement.parameterCount();
    }
    if (newShape) {
      // A long expression has a token for every few characters.
      size +=
          Math.max((long) EXPRESSION_BYTES * shape.valueCount(), 16L * statement.sql().length());
    }
    return size + (long) PARAMETER_BYTES * portal.typedValues().size() + portal.valueBytes();
  }

  private boolean reserve(long size) {
    if (bytes + size > BYTES_MAX || !client.memory().tryReserve(size + HEADROOM_BYTES)) {
      return false;
    }
    client.memory().release(HEADROOM_BYTES);
    bytes += size;
    return true;
  }

  /** Records a Parse message, which is undone if an earlier execution turns out to fail. */
  void parsed(String name) {
    if (withholdsOutput() && !name.isEmpty()) {
      parsed.add(name);
      parsedBytes += PARAMETER_BYTES + 2L * name.length();
    }
  }

  /**
   * Gives a statement the parameter types that were inferred for the same text. Drivers prepare an
   * INSERT again for each row, or whenever another value is NULL.
   *
   * @param describe infers the types if they are not known yet
   */
  void inferTypes(Prepared statement, Runnable describe) {
    Statement known = statements.get(statement.sql());
    if (known == null) {
      describe.run();
      return;
    }
    BitSet unknown = new BitSet();
    List<PgType> types = new ArrayList<>();
    for (int i = 0; i < statement.parameterCount(); i++) {
      unknown.set(i, statement.oid(i) == 0);
      types.add(known.types().getOrDefault(i, PgType.TEXT));
    }
    if (unknown.stream().allMatch(known.types()::containsKey)) {
      statement.infer(types);
      return;
    }
    describe.run();
    // The type of any other parameter can depend on the types that the client declares.
    unknown.and(known.shape().simpleParameters());
    unknown.stream()
        .forEach(i -> known.types().put(i, PgType.find(statement.oid(i)).orElseThrow()));
  }

  /** Completes the withheld output if it has reached its limit. */
  void limitOutput() throws IOException {
    if (out.size() + parsedBytes > WITHHELD_BYTES_MAX) {
      respond();
    }
  }

  /** Completes the withheld output, and writes the executions only if that is necessary for it. */
  void respond() throws IOException {
    if (!withholdsOutput()) {
      return;
    }
    boolean predicted;
    try {
      Caller unused = session.caller();
      predicted =
          session.transaction().isBlock()
              && writer.predict(withheld.stream().map(Withheld::execution).toList());
    } catch (RuntimeException | OutOfMemoryError failure) {
      abort(null);
      throw failure;
    }
    if (predicted) {
      release(withheld.size());
    } else {
      write();
    }
  }

  /** Writes all executions in the warehouse's transaction, and completes the withheld output. */
  void write() throws IOException {
    write(true);
  }

  /**
   * Like {@link #write}, at the end of an implicit transaction. A lone write commits on its own.
   */
  void writeLast() throws IOException {
    write(false);
  }

  private void write(boolean moreFollow) throws IOException {
    if (executions.isEmpty()) {
      return;
    }
    session.transaction().expectMore(moreFollow);
    try {
      writer.write(executions);
    } catch (RuntimeException | OutOfMemoryError failure) {
      abort(writer.running());
      throw failure;
    }
    release(withheld.size());
    discard();
  }

  /** Ends the output where the error of an execution belongs; at the first one if it is unknown. */
  private void abort(@Nullable PendingInsert culprit) {
    int index = Math.max(0, withheld.stream().map(Withheld::execution).toList().indexOf(culprit));
    int answered = 0;
    while (answered < index && withheld.get(answered).execution().hasCount()) {
      answered++;
    }
    if (withholdsOutput()) {
      Withheld first = withheld.get(answered);
      out.truncate(first.offset());
      parsed.subList(first.parsed(), parsed.size()).forEach(prepared::closeStatement);
      failed = first.text();
      release(answered);
    }
    discard();
  }

  /**
   * Inserts the tags of the first withheld executions into the output, and stops withholding it.
   */
  private void release(int count) {
    if (count > 0) {
      int start = withheld.getFirst().offset();
      byte[] later = Arrays.copyOfRange(out.array(), start, out.size());
      out.truncate(start);
      session.writeWarnings(out);
      int copied = 0;
      for (Withheld each : withheld.subList(0, count)) {
        out.bytes(later, copied, each.offset() - start - copied);
        copied = each.offset() - start;
        out.commandComplete("INSERT 0 " + each.execution().count());
      }
      out.bytes(later, copied, later.length - copied);
    }
    withheld = new ArrayList<>();
    parsed.clear();
    parsedBytes = 0;
  }

  /** Returns the text of the withheld execution that has just failed, and forgets it. */
  @Nullable ClientText takeFailed() {
    ClientText text = failed;
    failed = null;
    return text;
  }

  /** Drops the executions, because their transaction or savepoint is rolled back. */
  void discard() {
    if (executions.isEmpty()) {
      return;
    }
    if (withholdsOutput()) {
      out.truncate(withheld.getFirst().offset());
      release(0);
    }
    executions = new ArrayList<>();
    statements = new HashMap<>();
    writer = new InsertWriter(session, client);
    client.memory().release(bytes);
    bytes = 0;
  }
}
