package dev.weir.engine.session;

import dev.weir.contracts.error.Warning;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The receiver of the warnings that arise only while DuckDB computes a statement's values. It
 * applies to the sessions that its thread opens. Stateless.
 */
public final class WarningScope {
  private static final ScopedValue<Optional<Consumer<Warning>>> CURRENT = ScopedValue.newInstance();

  private WarningScope() {}

  /**
   * Runs a statement in a new scope.
   *
   * @param warnings called on DuckDB's threads; must not block
   */
  public static <T, X extends Exception> T run(
      Consumer<Warning> warnings, ScopedValue.CallableOp<T, X> statement) throws X {
    return ScopedValue.where(CURRENT, Optional.of(warnings)).call(statement);
  }

  /** Runs an internal query outside the current scope. */
  public static <T, X extends Exception> T suspend(ScopedValue.CallableOp<T, X> query) throws X {
    return ScopedValue.where(CURRENT, Optional.empty()).call(query);
  }

  /** Returns the receiver of the current thread's scope. */
  public static Optional<Consumer<Warning>> find() {
    return CURRENT.orElse(Optional.empty());
  }
}
