package dev.weir.engine.transaction;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.Scope;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.analyzer.command.CommandRunner;
import java.time.Duration;

/** Keeps a transaction and a session's temporary tables from expiring while a statement runs. */
final class ScopeRenewal implements CommandRunner.Activity {
  /** The delay of the first renewal of a session, and of the renewal after a failed one. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private static final long INTERVAL_MILLIS_MIN = 50;

  private final PeriodicTask task;

  private ScopeRenewal(PeriodicTask task) {
    this.task = task;
  }

  /**
   * Starts the renewals. A transaction is renewed at once, which also checks that it is open. A
   * session needs no such call, because resolving a name renews it.
   */
  static ScopeRenewal start(MetaServiceCalls meta, Scope scope) {
    Duration first = scope.getTransaction().isEmpty() ? RETRY_DELAY : renew(meta, scope);
    return new ScopeRenewal(
        PeriodicTask.paced("scope-renewal", RETRY_DELAY, () -> renewIfOpen(meta, scope))
            .onVirtualThread()
            .startAfter(first));
  }

  private static Duration renew(MetaServiceCalls meta, Scope scope) {
    long millis = meta.call(stub -> stub.renewScope(scope)).getIntervalMillis();
    return Duration.ofMillis(Math.max(INTERVAL_MILLIS_MIN, millis));
  }

  private static Duration renewIfOpen(MetaServiceCalls meta, Scope scope) {
    try {
      return renew(meta, scope);
    } catch (WeirException failure) {
      if (failure.code() == ErrorCode.TRANSACTION_NOT_FOUND) {
        return PeriodicTask.DONE;
      }
      throw failure;
    }
  }

  @Override
  public void close() {
    task.stop();
  }
}
