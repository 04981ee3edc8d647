package dev.weir.engine.command;

import dev.weir.contracts.meta.v1.LogStatus;
import java.time.Duration;
import java.util.List;

/** The streamed rows that are acknowledged but not yet applied to their tables. Thread-safe. */
public interface Backlogs {
  /** Lists the logs that have a backlog. */
  List<LogStatus> list();

  /**
   * Applies a listed backlog without waiting for the table's commit interval.
   *
   * @return false if the timeout has passed
   * @throws dev.weir.contracts.error.WeirException if the rows cannot be applied
   */
  boolean apply(LogStatus log, Duration timeout) throws InterruptedException;
}
