package dev.weir.engine.write.table;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.engine.analyzer.function.FunctionException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One statement's position in a sequence, with the values that it has reserved. Not thread-safe.
 */
final class SequenceCursor {
  private static final int AHEAD_MAX = 32_768;

  private final StoredSequence sequence;
  private final MetaCounters counters;
  private final Caller caller;
  private final Deque<Long> reserved = new ArrayDeque<>();

  /** The state after the last reservation; null if nothing has to be released. */
  private @Nullable CounterState written;

  private @Nullable Long current;
  private long used;
  private boolean vectorized;
  private boolean read;

  SequenceCursor(StoredSequence sequence, MetaCounters counters, Caller caller) {
    this.sequence = sequence;
    this.counters = counters;
    this.caller = caller;
  }

  /**
   * Implements {@code nextval}.
   *
   * @param ahead whether to reserve as many more values as were used, to save calls to meta
   */
  List<Long> next(int rows, boolean ahead) {
    sequence.requireAny(caller, Privilege.INSERT, sequence.privilegeToSet());
    vectorized |= rows > 1;
    requireRowOrder();
    if (reserved.size() < rows) {
      reserve(rows - reserved.size(), ahead ? (int) Math.min(used, AHEAD_MAX) : 0);
    }
    List<Long> values = Stream.generate(reserved::remove).limit(rows).toList();
    used += rows;
    current = values.getLast();
    return values;
  }

  private void reserve(int needed, int extra) {
    MetaCounters.Change change =
        counters.update(
            caller,
            sequence.key(),
            state -> {
              List<Long> values = state.upcoming(sequence.options(), needed + extra);
              if (values.size() < needed) {
                throw sequence.error(
                    "2200H",
                    "has no values left",
                    "Run ALTER SEQUENCE … RESTART, or replace the sequence with wider bounds.");
              }
              CounterState advanced = state.at(values.getLast(), true);
              // With extra values, the last value that is used is known only on release.
              return extra == 0
                  ? advanced.withCurrent(caller, values.getLast())
                  : advanced.withoutCurrent(caller);
            });
    written = extra == 0 ? null : change.after();
    reserved.addAll(change.before().upcoming(sequence.options(), needed + extra));
  }

  /** Implements {@code currval}. */
  long current() {
    sequence.requireAny(caller, Privilege.SELECT, Privilege.INSERT);
    read = true;
    requireRowOrder();
    if (current == null) {
      current =
          counters
              .load(caller, sequence.key())
              .findCurrent(caller)
              .orElseThrow(
                  () ->
                      sequence.error(
                          "55000",
                          "has no current value in this session",
                          "Call nextval first, or use INSERT … RETURNING."));
    }
    return current;
  }

  /** DuckDB evaluates one call for many rows before it evaluates the next call. */
  private void requireRowOrder() {
    if (read && vectorized) {
      throw sequence.error(
          FunctionException.NOT_SUPPORTED,
          "cannot be used by both nextval and currval for several rows",
          "Call nextval in a subquery, and use its column twice.");
    }
  }

  /** Implements {@code setval}. */
  long set(long value, boolean called) {
    sequence.requireAny(caller, sequence.privilegeToSet());
    sequence.requireContains(value);
    release();
    counters.update(
        caller,
        sequence.key(),
        state -> (called ? state.withCurrent(caller, value) : state).at(value, called));
    if (called) {
      current = value;
    }
    return value;
  }

  /** Returns the unused values, unless another statement has changed the sequence since. */
  void release() {
    if (written != null) {
      reserved.clear();
      long last = Objects.requireNonNull(current);
      counters.update(
          caller,
          sequence.key(),
          state ->
              (state.equals(written) ? state.at(last, true) : state).withCurrent(caller, last));
      written = null;
    }
  }
}
