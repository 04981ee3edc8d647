package dev.weir.engine.command;

import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.QueryUsage;
import java.util.List;

/** Provides the recorded query usage per user and day, for SHOW USAGE. Thread-safe. */
@FunctionalInterface
public interface UsageSource {
  /**
   * Returns the caller's own usage, or the usage of all users for an administrator, latest day
   * first.
   */
  List<QueryUsage> listUsage(Caller caller);
}
