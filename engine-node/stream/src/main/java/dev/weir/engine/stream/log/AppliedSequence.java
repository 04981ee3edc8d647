package dev.weir.engine.stream.log;

import dev.weir.contracts.meta.v1.LogStatus;
import dev.weir.engine.write.apply.ChangeSet;
import java.util.Map;
import java.util.Optional;

/**
 * The table properties that name the last log record that a table contains. They are set in the
 * commit of the rows, so a record is applied exactly once even if the trim that follows is lost.
 */
final class AppliedSequence {
  static final String SEQUENCE = "weir.stream.log-sequence";

  /** A table that was dropped and registered again has a new log, whose sequence starts over. */
  static final String LOG_ID = ChangeSet.LOG_ID;

  private AppliedSequence() {}

  /**
   * Returns the last record that must not be applied again. Properties that this log cannot have
   * produced are ignored, because any Iceberg client can set them.
   *
   * @param log must have been read after the properties
   */
  static long of(Map<String, String> properties, LogStatus log) {
    long trimmed = log.getApplied().getSequence();
    String value = properties.getOrDefault(SEQUENCE, "");
    if (!log.getLogId().equals(properties.get(LOG_ID)) || !value.matches("[0-9]{1,18}")) {
      return trimmed;
    }
    long committed = Long.parseLong(value);
    return committed > log.getAppended().getSequence() ? trimmed : Math.max(trimmed, committed);
  }

  static Map<String, Optional<String>> expected(Map<String, String> properties) {
    return Map.of(
        SEQUENCE, Optional.ofNullable(properties.get(SEQUENCE)),
        LOG_ID, Optional.ofNullable(properties.get(LOG_ID)));
  }

  static Map<String, Optional<String>> updates(LogStatus log, long sequence) {
    return Map.of(
        SEQUENCE, Optional.of(Long.toString(sequence)), LOG_ID, Optional.of(log.getLogId()));
  }
}
