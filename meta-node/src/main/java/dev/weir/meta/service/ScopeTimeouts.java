package dev.weir.meta.service;

import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import java.time.Duration;

/**
 * The idle timeouts of transactions and temporary tables. An expiry time is set up to a quarter of
 * the timeout late, so that most activity needs no log entry and nothing expires early.
 */
record ScopeTimeouts(long transactionMillis, long temporaryTableMillis) {
  private static final Duration TRANSACTION_DEFAULT = Duration.ofMinutes(10);
  private static final Duration TEMPORARY_TABLE_DEFAULT = Duration.ofHours(4);

  /** How often a running statement renews its scope within one timeout. */
  private static final int RENEWALS = 8;

  static ScopeTimeouts load(StateView view) {
    Versioned<byte[]> stored = view.find(StateKeys.warehouseSettings());
    WarehouseSettings settings =
        stored == null
            ? WarehouseSettings.getDefaultInstance()
            : RecordParser.parse(stored.value(), WarehouseSettings.parser());
    return new ScopeTimeouts(
        orDefault(settings.getTransactionIdleTimeoutMillis(), TRANSACTION_DEFAULT),
        orDefault(settings.getTemporaryTableIdleTimeoutMillis(), TEMPORARY_TABLE_DEFAULT));
  }

  private static long orDefault(long millis, Duration standard) {
    return millis > 0 ? millis : standard.toMillis();
  }

  long renewalIntervalMillis() {
    return Math.min(transactionMillis, temporaryTableMillis) / RENEWALS;
  }

  /** Returns the expiry time after activity at {@code now}. */
  static long renewed(long expires, long now, long timeout) {
    long slack = timeout / RENEWALS;
    long latest = now + timeout + 2 * slack;
    return expires >= latest - slack && expires <= latest + slack ? expires : latest;
  }
}
