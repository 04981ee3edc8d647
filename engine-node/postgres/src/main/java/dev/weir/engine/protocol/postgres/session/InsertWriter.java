package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.function.Rounding;
import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.protocol.driver.UpdateCount;
import dev.weir.engine.protocol.postgres.copy.CopyStager;
import dev.weir.engine.protocol.postgres.insert.BoundRows;
import dev.weir.engine.protocol.postgres.insert.InsertLayout;
import dev.weir.engine.protocol.postgres.insert.InsertRounds;
import dev.weir.engine.protocol.postgres.insert.InsertShape;
import dev.weir.engine.protocol.postgres.insert.InsertShape.OnConflict;
import dev.weir.engine.protocol.postgres.insert.MergedInsert;
import dev.weir.engine.protocol.postgres.insert.ParameterBatches;
import dev.weir.engine.protocol.postgres.wire.ClientChannel;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Predicts the results of one set of pending executions, and writes them in few statements. It
 * works in the warehouse's transaction, which fixes the versions of the tables. Not thread-safe.
 */
final class InsertWriter {
  /** Resolving a table again checks the privileges, and keeps the transaction from expiring. */
  private static final Duration RESOLVED_MAX = Duration.ofSeconds(1);

  /** The failures that a smaller statement would not avoid, or after which none may run. */
  private static final Set<ErrorCode> FINAL =
      EnumSet.of(
          ErrorCode.CANCELLED,
          ErrorCode.DEADLINE_EXCEEDED,
          ErrorCode.UNAVAILABLE,
          ErrorCode.UNAUTHENTICATED,
          ErrorCode.QUEUE_FULL,
          ErrorCode.DISK_FULL,
          ErrorCode.TRANSACTION_NOT_FOUND,
          ErrorCode.COMMIT_CONFLICT,
          ErrorCode.COMMIT_STATE_UNKNOWN,
          ErrorCode.INTERNAL);

  private final SessionState session;
  private final ClientChannel client;
  private final Map<InsertShape.Template, Optional<InsertLayout>> layouts = new HashMap<>();

  /** The predicted executions, by table. */
  private final Map<String, PredictedRows> predicted = new HashMap<>();

  private long resolvedNanos;
  private @Nullable PendingInsert running;

  InsertWriter(SessionState session, ClientChannel client) {
    this.session = session;
    this.client = client;
  }

  /** Returns the first execution of the statement that {@link #write} has started last. */
  @Nullable PendingInsert running() {
    return running;
  }

  /**
   * Determines the counts of further executions without writing them. Returns false if one of them
   * may fail; all pending executions must then be written.
   */
  boolean predict(List<PendingInsert> executions) {
    if (System.nanoTime() - resolvedNanos > RESOLVED_MAX.toNanos()) {
      layouts.clear();
    }
    int from = 0;
    while (from < executions.size()) {
      InsertShape.Template template = executions.get(from).shape().template();
      int to = from + 1;
      while (to < executions.size() && executions.get(to).shape().template().equals(template)) {
        to++;
      }
      InsertLayout layout = findLayout(executions.get(from));
      if (layout == null
          || !predicted
              .computeIfAbsent(layout.target().table(), _ -> new PredictedRows())
              .add(executions.subList(from, to), layout)) {
        return false;
      }
      from = to;
    }
    return true;
  }

  /** Writes the executions and sets their counts. After a failure, see {@link #running}. */
  void write(List<PendingInsert> executions) throws IOException {
    try {
      writeByTable(executions);
    } catch (WeirException failure) {
      PendingInsert culprit = running;
      if (culprit != null && !FINAL.contains(failure.code())) {
        // An execution that the culprit has overtaken may fail too, and its error comes first.
        write(
            executions.subList(0, Math.max(0, executions.indexOf(culprit))).stream()
                .filter(each -> !each.isWritten())
                .toList());
        running = culprit;
      }
      throw failure;
    }
  }

  private void writeByTable(List<PendingInsert> executions) throws IOException {
    if (executions.size() == 1) {
      writeAlone(executions.getFirst());
      return;
    }
    SequencedMap<String, InsertRounds<PendingInsert>> tables = new LinkedHashMap<>();
    Map<InsertShape.Template, List<PendingInsert>> templates =
        executions.stream().collect(Collectors.groupingBy(each -> each.shape().template()));
    Map<InsertShape.Template, Boolean> verified = new HashMap<>();
    Map<String, String> lastTableBySequence = new HashMap<>();
    for (PendingInsert execution : executions) {
      if (takesOverSequence(execution, lastTableBySequence)) {
        // Tables that share a sequence must draw its values in the order of the executions.
        writeAll(tables);
      }
      InsertLayout layout = findLayout(execution);
      if (layout == null) {
        // Its table is unknown, so it can overtake no other execution.
        writeAll(tables);
        writeAlone(execution);
        continue;
      }
      BoundRows rows = execution.bind(layout);
      InsertRounds<PendingInsert> rounds =
          tables.computeIfAbsent(layout.target().table(), _ -> new InsertRounds<>());
      // The last execution must generate the session's last identity value.
      tables.putLast(layout.target().table(), rounds);
      if (rows == null) {
        rounds.addAlone(execution);
      } else {
        rounds.add(
            execution,
            layout,
            rows,
            layout.updates()
                && verified.computeIfAbsent(
                    execution.shape().template(),
                    template ->
                        new PredictedRows().satisfyConstraints(templates.get(template), layout)));
      }
    }
    writeAll(tables);
  }

  /** Records an execution's sequences, and returns whether another table used any of them last. */
  private boolean takesOverSequence(PendingInsert execution, Map<String, String> lastTables) {
    InsertLayout layout = findLayout(execution);
    if (layout == null || layout.target().sequences().isEmpty()) {
      return false;
    }
    boolean shared = false;
    for (String sequence : layout.listSequences(execution.bind(layout))) {
      String last = lastTables.put(sequence, layout.target().table());
      shared |= last != null && !last.equals(layout.target().table());
    }
    return shared;
  }

  private void writeAll(Map<String, InsertRounds<PendingInsert>> tables) throws IOException {
    for (InsertRounds<PendingInsert> rounds : tables.values()) {
      for (List<PendingInsert> round : rounds.list()) {
        writeRound(round);
      }
    }
    tables.clear();
  }

  private void writeRound(List<PendingInsert> round) throws IOException {
    int from = 0;
    while (from < round.size()) {
      running = round.get(from);
      InsertLayout layout = from == round.size() - 1 ? null : findLayout(round.get(from));
      MergedInsert merged = layout == null ? null : new MergedInsert(layout);
      int to = from;
      while (merged != null && to < round.size() && add(round.get(to), layout, merged)) {
        to++;
      }
      if (to - from > 1) {
        writeOrSplit(round.subList(from, to), layout, merged);
        from = to;
      } else {
        writeAlone(round.get(from++));
      }
    }
  }

  private static boolean add(PendingInsert execution, InsertLayout layout, MergedInsert merged) {
    BoundRows rows = execution.bind(layout);
    return rows != null && merged.add(rows);
  }

  /**
   * A failed statement changes nothing. Bisection finds the first execution that fails on its own,
   * so the client gets the error at the same place as without merging.
   */
  private void writeOrSplit(
      List<PendingInsert> executions, InsertLayout layout, MergedInsert merged) throws IOException {
    try {
      writeMerged(executions, layout, merged);
      executions.forEach(PendingInsert::markWritten);
    } catch (WeirException failure) {
      if (FINAL.contains(failure.code())) {
        throw failure;
      }
      int half = executions.size() / 2;
      writeRound(executions.subList(0, half));
      writeRound(executions.subList(half, executions.size()));
    }
  }

  private void writeMerged(List<PendingInsert> executions, InsertLayout layout, MergedInsert merged)
      throws IOException {
    if (layout.onConflict() == OnConflict.SKIP) {
      new PredictedRows().countSkipping(executions, layout);
    }
    CopyStager stager = session.services().stager();
    Upload upload;
    try (ParameterBatches rows =
        new ParameterBatches(
            session.services().allocator(),
            merged.parameterCount(),
            executions.stream()
                .map(each -> merged.parameters(Objects.requireNonNull(each.bind(layout))))
                .flatMap(List::stream)
                .iterator())) {
      upload = stager.stage(session.caller(), rows, client.cancellation());
    }
    try {
      long written = run(merged.sql(session.dialect()), List.of(), upload.reference());
      long expected = executions.stream().mapToLong(PendingInsert::count).sum();
      if (written != expected) {
        throw new PgException(
            SqlState.DATA_EXCEPTION,
            "the INSERT statements wrote " + written + " rows instead of " + expected,
            "Give each column a single value. Use INSERT … SELECT for a function that returns rows.");
      }
      // The merged statement gets most values already rounded.
      if (session.dialect() != SqlDialect.DUCKDB
          && executions.stream()
              .anyMatch(each -> Objects.requireNonNull(each.bind(layout)).isRounded())) {
        session.warn(Rounding.CONVERSION.warning());
      }
    } finally {
      stager.discard(upload);
    }
  }

  private void writeAlone(PendingInsert execution) throws IOException {
    running = execution;
    execution.count(run(execution.portal().sql(), execution.portal().values(), null));
    execution.markWritten();
  }

  private long run(String sql, List<@Nullable Object> values, @Nullable String parameterRows)
      throws IOException {
    client.cancellation().check();
    session.expireAuthentication();
    UpdateCount count = new UpdateCount();
    session
        .services()
        .executor()
        .execute(
            new PgRequest(sql, values, session, client.cancellation()::onCancel, parameterRows),
            count);
    // The layouts search the keys of the earlier version.
    layouts.values().removeIf(Optional::isPresent);
    return count.rows();
  }

  /** Returns null if the execution must run on its own, which also reports any error. */
  private @Nullable InsertLayout findLayout(PendingInsert execution) {
    if (layouts.isEmpty()) {
      resolvedNanos = System.nanoTime();
    }
    return layouts
        .computeIfAbsent(execution.shape().template(), _ -> resolve(execution))
        .orElse(null);
  }

  private Optional<InsertLayout> resolve(PendingInsert execution) {
    Prepared prepared = execution.portal().prepared();
    session.transaction().expectMore(true);
    session
        .transaction()
        .beforeWrite(session.caller(), ((ClientStatement.Sql) prepared.statement()).descriptor());
    try {
      return session
          .services()
          .statements()
          .gateway()
          .findInsertTarget(session.request(prepared.sql(), List.of()))
          .map(target -> new InsertLayout(execution.shape(), target));
    } catch (WeirException failure) {
      if (FINAL.contains(failure.code())) {
        throw failure;
      }
      return Optional.empty();
    }
  }
}
