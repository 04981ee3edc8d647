package dev.weir.worker.maintenance;

import dev.weir.contracts.query.OutputAccess;
import dev.weir.storage.iceberg.SnapshotTags;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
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

  private static final int ATTEMPTS_MAX = 20;

  private final Supplier<Catalog> catalog;

  public ReportSnapshots(Supplier<Catalog> catalog) {
    this.catalog = catalog;
  }

  /**
   * Retains the tables' state at {@code asOf}. A repeated call writes nothing.
   *
   * @return the time until which all tables are retained; empty if a table could not be tagged
   */
  public Optional<Instant> retain(List<OutputAccess.Source> tables, Instant asOf) {
    Instant until = asOf.plus(RETENTION_MAX);
    for (OutputAccess.Source table : tables) {
      Optional<Instant> expiry = retain(table, asOf);
      if (expiry.isEmpty()) {
        return expiry;
      }
      until = expiry.filter(until::isAfter).orElse(until);
    }
    return Optional.of(until);
  }

  private Optional<Instant> retain(OutputAccess.Source source, Instant asOf) {
    TableIdentifier name =
        TableIdentifier.of(Namespace.of(source.namespace().toArray(String[]::new)), source.name());
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      try {
        Table table = catalog.get().loadTable(name);
        return table.uuid().toString().equals(source.uuid()) ? tag(table, asOf) : Optional.empty();
      } catch (NoSuchTableException droppedOrExternal) {
        break;
      } catch (CommitFailedException expected) {
        // Another writer committed first.
      } catch (RuntimeException failure) {
        // The report is still sent, and its message states that the data is not retained.
        LOG.atWarn()
            .addKeyValue("table", name)
            .setCause(failure)
            .log("failed to tag the snapshot of a report");
        break;
      }
    }
    return Optional.empty();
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
    // A reader's report must not retain deleted rows for longer than the table's owner allows.
    long allowed =
        PropertyUtil.propertyAsLong(
            table.properties(), TableProperties.MAX_SNAPSHOT_AGE_MS, Long.MAX_VALUE);
    Instant expiry =
        asOf.plusMillis(Math.clamp(allowed, RETENTION_MIN.toMillis(), RETENTION_MAX.toMillis()));
    SnapshotTags.set(table, tag, table.snapshot(id), expiry);
    return Optional.of(expiry);
  }
}
