package dev.weir.engine.transaction;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Scope;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.write.table.MetaServiceCalls;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Keeps a transaction and a session's temporary tables from expiring while a statement runs. */
final class ScopeRenewal implements CommandRunner.Activity {
  /** The delay of the first renewal of a session, and of the renewal after a failed one. */
  private static final long RETRY_MILLIS = 1_000;

  private static final long INTERVAL_MILLIS_MIN = 50;

  private final CountDownLatch finished = new CountDownLatch(1);

  private ScopeRenewal() {}

  /**
   * Starts the renewals. A transaction is renewed at once, which also checks that it is open. A
   * session needs no such call, because resolving a name renews it.
   */
  static ScopeRenewal start(MetaServiceCalls meta, Scope scope) {
    long first = scope.getTransaction().isEmpty() ? RETRY_MILLIS : renew(meta, scope);
    ScopeRenewal renewal = new ScopeRenewal();
    Thread.ofVirtual().name("scope-renewal").start(() -> renewal.run(meta, scope, first));
    return renewal;
  }

  private static long renew(MetaServiceCalls meta, Scope scope) {
    return Math.max(
        INTERVAL_MILLIS_MIN, meta.call(stub -> stub.renewScope(scope)).getIntervalMillis());
  }

  private void run(MetaServiceCalls meta, Scope scope, long firstMillis) {
    long delay = firstMillis;
    try {
      while (!finished.await(delay, TimeUnit.MILLISECONDS)) {
        try {
          delay = renew(meta, scope);
        } catch (WeirException failure) {
          if (failure.code() == ErrorCode.TRANSACTION_NOT_FOUND) {
            return;
          }
          delay = RETRY_MILLIS;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    finished.countDown();
  }
}
