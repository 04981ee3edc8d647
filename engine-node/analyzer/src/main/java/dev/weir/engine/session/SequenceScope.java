package dev.weir.engine.session;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The time during which a statement can call the sequence functions. DuckDB's threads find the
 * scope by its random ID. SQL that is described, explained or refreshed has no scope, and therefore
 * cannot change a sequence. Thread-safe.
 */
public final class SequenceScope {
  private static final ScopedValue<String> CURRENT = ScopedValue.newInstance();
  private static final Map<String, SequenceScope> OPEN = new ConcurrentHashMap<>();

  private final Sequences sequences;

  /** Only the text of an exception passes through DuckDB. */
  private volatile @Nullable WeirException failure;

  private SequenceScope(Sequences sequences) {
    this.sequences = sequences;
  }

  /** Runs a statement in a new scope, and then closes the sequences. */
  public static <T, X extends Exception> T run(
      Sequences sequences, ScopedValue.CallableOp<T, X> statement) throws X {
    String id = UUID.randomUUID().toString();
    SequenceScope scope = new SequenceScope(sequences);
    OPEN.put(id, scope);
    try (sequences) {
      return resume(id, statement);
    } catch (WeirException reported) {
      throw Objects.requireNonNullElse(scope.failure, reported);
    } finally {
      OPEN.remove(id);
    }
  }

  /** Continues the scope of another thread. */
  public static <T, X extends Exception> T resume(String id, ScopedValue.CallableOp<T, X> work)
      throws X {
    return ScopedValue.where(CURRENT, id).call(work);
  }

  /** Returns the ID of the current thread's scope; empty if it has none. */
  public static String currentId() {
    return CURRENT.orElse("");
  }

  /** Evaluates a call in a scope, which must be open. */
  public static List<Long> evaluate(String id, Sequences.Call call, int rows) {
    SequenceScope scope = OPEN.get(id);
    if (scope == null) {
      throw SequenceCalls.refusedIn("this kind of statement");
    }
    try {
      return scope.sequences.evaluate(call, rows);
    } catch (WeirException e) {
      scope.failure = e;
      throw e;
    }
  }
}
