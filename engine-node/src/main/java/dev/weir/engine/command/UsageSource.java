package dev.weir.engine.command;

import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.QueryUsage;
import java.util.List;

/** The recorded usage, for SHOW USAGE. Thread-safe. */
@FunctionalInterface
public interface UsageSource {
  /**
   * Returns the caller's own usage, or the usage of all users for an administrator, latest day
   * first.
   */
  List<QueryUsage> listUsage(Caller caller);
}
