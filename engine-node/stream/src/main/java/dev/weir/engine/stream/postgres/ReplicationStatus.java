package dev.weir.engine.stream.postgres;

import dev.weir.engine.stream.source.PostgresSettings.SourceTable;
import dev.weir.engine.stream.source.SourceContext;
import dev.weir.engine.stream.source.SourceProgress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the warnings of one run of a Stream and reports them with its progress. */
final class ReplicationStatus {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicationStatus.class);

  private final SourceContext context;

  /** By table and subject, so that a newer warning replaces an older one. */
  private final Map<String, String> warnings = new TreeMap<>();

  ReplicationStatus(SourceContext context) {
    this.context = context;
  }

  /** Warns about the parts of a table that are not replicated. */
  void describe(SourceTable table, TableDefinition definition) {
    set(
        table,
        "key",
        definition.key().isEmpty()
            ? "has no primary key, so its updates and deletes are not replicated."
            : null);
    set(
        table,
        "generated",
        definition.generatedColumns().isEmpty()
            ? null
            : "has generated columns, which are not replicated: "
                + String.join(", ", definition.generatedColumns()));
  }

  void rounded(SourceTable table, String column) {
    set(table, "rounded " + column, "has values in " + column + " that were rounded to DOUBLE.");
  }

  void copiesAgain(SourceTable table, String reason) {
    LOG.info(
        "copying a table again: stream={} table={} reason={}",
        context.name(),
        SourceCatalog.displayName(table),
        reason);
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    set(table, "copy", "needed a new copy at " + now + " because " + reason + ".");
  }

  private void set(SourceTable table, String subject, @Nullable String warning) {
    String name = SourceCatalog.displayName(table);
    warnings.compute(
        name + " " + subject, (key, earlier) -> warning == null ? null : name + " " + warning);
  }

  /** Reports the current step of a copy that began at {@code started}. */
  void reportCopy(Instant started, String step) {
    report(true, started, null, Map.of("copy", step));
  }

  /**
   * Reports the progress of replication.
   *
   * @param oldestPending when the oldest uncommitted change happened; null if there is none
   */
  void reportChanges(long confirmed, long serverPosition, @Nullable Instant oldestPending) {
    report(
        false,
        oldestPending,
        Math.max(0, serverPosition - confirmed),
        Map.of("lsn", ReplicationSlot.format(confirmed)));
  }

  private void report(
      boolean copying, @Nullable Instant since, @Nullable Long bytes, Map<String, String> offsets) {
    long seconds = since == null ? 0 : Duration.between(since, Instant.now()).toSeconds();
    context.report(
        new SourceProgress(
            copying, Math.max(0, seconds), null, bytes, offsets, List.copyOf(warnings.values())));
  }
}
