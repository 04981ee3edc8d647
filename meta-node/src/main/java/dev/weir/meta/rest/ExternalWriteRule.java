package dev.weir.meta.rest;

import dev.weir.meta.stream.LogFence;
import dev.weir.storage.iceberg.PrimaryKeyRule;
import dev.weir.storage.iceberg.ReplicaRule;
import dev.weir.storage.iceberg.StreamOptions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.exceptions.BadRequestException;
import org.apache.iceberg.rest.requests.UpdateTableRequest;

/**
 * Refuses the commits of other engines that streamed rows could undo, or that could duplicate a
 * primary key. Rows that are acknowledged after the check are concurrent with the commit, so they
 * may follow it. Weir's components are exempt, because they order and check their own writes.
 * Thread-safe.
 */
public record ExternalWriteRule(Clock clock) {
  /** The time beyond its commit interval for which a stream may pause and still count as active. */
  private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

  /**
   * Commits authorized changes.
   *
   * @throws BadRequestException if the rule refuses one of them
   */
  List<TableMetadata> commit(RestCall call, List<UpdateTableRequest> changes) {
    if (call.request().caller().isComponent()) {
      return call.committer().commit(changes);
    }
    return call.committer()
        .commit(
            changes,
            (name, base, next) -> {
              if (base != null && !ReplicaRule.keepsRows(base, next) && isStreamed(call, base)) {
                throw new BadRequestException(
                    "The table %s receives streamed rows, so other engines cannot change its rows: write through Weir's SQL, or stop the stream until SHOW BACKLOG is empty and the table has been idle for its commit_interval and a minute",
                    name);
              }
              PrimaryKeyRule.validate(name, base, next);
            });
  }

  private boolean isStreamed(RestCall call, TableMetadata table) {
    String tenant = call.authorizer().subject().tenant();
    if (call.context().log().read(view -> new LogFence(view, tenant, table.uuid())).hasBacklog()) {
      return true;
    }
    return table.snapshots().stream()
        .filter(
            each -> each.summary() != null && each.summary().containsKey(StreamOptions.STREAMED))
        .map(Snapshot::timestampMillis)
        .anyMatch(
            committed ->
                clock.millis() - committed
                    < StreamOptions.commitInterval(table.properties()).plus(PAUSE_MAX).toMillis());
  }
}
