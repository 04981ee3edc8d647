package dev.weir.engine.write.table;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.session.Sequences;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Evaluates the sequence functions of one statement in its gateway. Thread-safe. */
public final class StatementSequences implements Sequences {
  private static final Logger LOG = LoggerFactory.getLogger(StatementSequences.class);
  private static final int NAMES_MAX = 100;

  /** Each call is a write to meta, during which DuckDB cannot be interrupted. */
  private static final int SETVAL_CALLS_MAX = 1_000;

  private final SequenceLookup lookup;
  private final boolean reservesAhead;
  private final Map<String, SequenceCursor> byName = new HashMap<>();
  private final Map<MetaCounters.Key, SequenceCursor> byKey = new HashMap<>();
  private int setvalCalls;

  /**
   * @param reservesAhead false if the client may see the result before {@link #close}
   */
  public StatementSequences(SequenceLookup lookup, boolean reservesAhead) {
    this.lookup = lookup;
    this.reservesAhead = reservesAhead;
  }

  @Override
  public synchronized List<Long> evaluate(Sequences.Call call, int rows) {
    SequenceCursor cursor = byName.computeIfAbsent(call.sequence(), this::open);
    return switch (call.function()) {
      case SequenceCalls.NEXTVAL -> cursor.next(rows, reservesAhead);
      case SequenceCalls.CURRVAL -> Collections.nCopies(rows, cursor.current());
      case SequenceCalls.SETVAL -> {
        requireBelow(setvalCalls++, SETVAL_CALLS_MAX, "calls of setval");
        yield Collections.nCopies(rows, cursor.set(call.value(), call.called()));
      }
      default -> throw new IllegalArgumentException(call.function());
    };
  }

  private SequenceCursor open(String name) {
    requireBelow(byName.size(), NAMES_MAX, "sequences");
    StoredSequence sequence = lookup.require(name);
    return byKey.computeIfAbsent(
        sequence.key(),
        _ ->
            new SequenceCursor(
                sequence, new MetaCounters(lookup.access()), lookup.context().caller()));
  }

  private static void requireBelow(int count, int max, String things) {
    if (count >= max) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the statement has more than " + max + " " + things,
          "Split the statement, or aggregate its rows first.");
    }
  }

  @Override
  public synchronized void close() {
    try {
      byKey.values().forEach(SequenceCursor::release);
    } catch (RuntimeException e) {
      // The statement may have committed, and unused values are only a gap.
      LOG.warn("cannot release the unused values of a sequence", e);
    }
  }
}
