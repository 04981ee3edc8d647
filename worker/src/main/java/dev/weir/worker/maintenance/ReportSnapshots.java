package dev.weir.worker.maintenance;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.task.Retries;
import dev.weir.storage.iceberg.SnapshotTags;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.util.PropertyUtil;
import org.apache.iceberg.util.SnapshotUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tags the snapshots that a report has read, so that neither thinning nor expiration breaks the
 * report's link. Thread-safe.
 */
public final class ReportSnapshots {
  private static final Logger LOG = LoggerFactory.getLogger(ReportSnapshots.class);

  private static final Duration RETENTION_MAX = Duration.ofDays(7);
  private static final Duration RETENTION_MIN = Duration.ofDays(1);

  private static final RetryPolicy<Object> CONFLICTS = Retries.on(CommitFailedException.class, 20);

  private final Supplier<Catalog> catalog;

  public ReportSnapshots(Supplier<Catalog> catalog) {
    this.catalog = catalog;
  }

  /**
   * Retains the tables' state at {@code asOf}. A repeated call writes nothing.
   *
   * @param tables as {@code namespace.table}
   * @return the time until which all tables are retained; empty if a table could not be tagged
   */
  public Optional<Instant> retain(Collection<String> tables, Instant asOf) {
    List<Instant> expiries =
        tables.stream().flatMap(table -> retain(table, asOf).stream()).toList();
    return expiries.size() < tables.size()
        ? Optional.empty()
        : Stream.concat(expiries.stream(), Stream.of(asOf.plus(RETENTION_MAX)))
            .min(Comparator.naturalOrder());
  }

  /** Tries each dot as the end of the namespace, because a table's name can contain dots too. */
  private Optional<Instant> retain(String table, Instant asOf) {
    Optional<Instant> expiry = Optional.empty();
    for (int dot = table.lastIndexOf('.', table.length() - 2);
        dot > 0 && expiry.isEmpty();
        dot = table.lastIndexOf('.', dot - 1)) {
      Namespace namespace = Namespace.of(table.substring(0, dot).split("\\.", -1));
      expiry = retain(TableIdentifier.of(namespace, table.substring(dot + 1)), asOf);
    }
    return expiry;
  }

  private Optional<Instant> retain(TableIdentifier name, Instant asOf) {
    try {
      return Retries.get(CONFLICTS, () -> tag(catalog.get().loadTable(name), asOf));
    } catch (NoSuchTableException droppedOrExternal) {
      return Optional.empty();
    } catch (RuntimeException failure) {
      // The report is still sent, and its message states that the data is not retained.
      LOG.atWarn()
          .addKeyValue("table", name)
          .setCause(failure)
          .log("failed to tag the snapshot of a report");
      return Optional.empty();
    }
  }

  private static Optional<Instant> tag(Table table, Instant asOf) {
    String tag = SnapshotTags.ofReport(asOf.toEpochMilli());
    if (table.refs().containsKey(tag)) {
      return SnapshotTags.expiry(table, tag);
    }
    SnapshotTags.removeExpired(table, asOf);
    Long id = SnapshotUtil.nullableSnapshotIdAsOfTime(table, asOf.toEpochMilli());
    long retained =
        table.refs().keySet().stream()
            .filter(name -> name.startsWith(SnapshotTags.REPORT_PREFIX))
            .count();
    if (id == null || retained >= SnapshotTags.TAGS_MAX) {
      return Optional.empty();
    }
    Instant expiry = asOf.plus(retention(table, retained));
    SnapshotTags.set(table, tag, table.snapshot(id), expiry);
    return Optional.of(expiry);
  }

  /** Shrinks as the table's tags accumulate, so that a frequent report leaves room for others. */
  private static Duration retention(Table table, long tags) {
    if (tags >= SnapshotTags.TAGS_MAX / 2) {
      return tags < SnapshotTags.TAGS_MAX * 4 / 5 ? RETENTION_MIN : Duration.ofHours(1);
    }
    // A reader's report must not retain deleted rows for longer than the table's owner allows.
    long allowed =
        PropertyUtil.propertyAsLong(
            table.properties(), TableProperties.MAX_SNAPSHOT_AGE_MS, Long.MAX_VALUE);
    return Duration.ofMillis(
        Math.clamp(allowed, RETENTION_MIN.toMillis(), RETENTION_MAX.toMillis()));
  }
}
