package dev.weir.storage.iceberg;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.util.PropertyUtil;
import org.jspecify.annotations.Nullable;

/**
 * The names and lifetimes of a table's Iceberg tags. Iceberg stores a lifetime as the maximum age
 * of the tagged snapshot; this class converts it to and from an instant. Stateless.
 */
public final class SnapshotTags {
  /** The prefix of the tags that retain the data behind a report's link. */
  public static final String REPORT_PREFIX = "weir-report-";

  /**
   * Maximum number of users' tags of a table, and separately of reports' tags. Every commit
   * rewrites them and their snapshots.
   */
  public static final int TAGS_MAX = 1_000;

  private SnapshotTags() {}

  /** Returns the name of a report's tag on the snapshot that was current at a time. */
  public static String ofReport(long epochMillis) {
    return REPORT_PREFIX + epochMillis;
  }

  /** Returns whether only Weir creates a tag of this name. */
  public static boolean isReserved(String name) {
    return name.startsWith(REPORT_PREFIX) || name.equals(ThinnedHistory.TAG);
  }

  /**
   * Creates or replaces a tag. The caller retries a {@code CommitFailedException}.
   *
   * @param expiry the time after which the tag may be removed; null for the table's default
   */
  public static void set(Table table, String tag, Snapshot snapshot, @Nullable Instant expiry) {
    Long age =
        expiry == null ? null : Math.max(1, expiry.toEpochMilli() - snapshot.timestampMillis());
    SnapshotRef ref = SnapshotRef.tagBuilder(snapshot.snapshotId()).maxRefAgeMs(age).build();
    commit(table, next -> next.setRef(tag, ref));
  }

  /** Removes tags. The caller retries a {@code CommitFailedException}. */
  public static void remove(Table table, List<String> tags) {
    // A removal has no requirement in the REST protocol, and could remove a concurrent replacement.
    String base = CommitBase.of(((HasTableOperations) table).operations().current());
    commit(
        table,
        next -> tags.forEach(next.setProperties(Map.of(CommitBase.PROPERTY, base))::removeRef));
  }

  /** Iceberg's {@code ManageSnapshots} fails after any concurrent commit, even an unrelated one. */
  private static void commit(Table table, Consumer<TableMetadata.Builder> change) {
    TableOperations operations = ((HasTableOperations) table).operations();
    TableMetadata base = operations.current();
    TableMetadata.Builder next = TableMetadata.buildFrom(base);
    change.accept(next);
    TableMetadata changed = next.build();
    if (!changed.refs().equals(base.refs())) {
      operations.commit(base, changed);
    }
  }

  /** Returns the time after which a tag or branch may be removed; empty if it never expires. */
  public static Optional<Instant> expiry(Table table, String name) {
    Long own = table.refs().get(name).maxRefAgeMs();
    long age =
        own != null
            ? own
            : PropertyUtil.propertyAsLong(
                table.properties(), TableProperties.MAX_REF_AGE_MS, Long.MAX_VALUE);
    return age == Long.MAX_VALUE || name.equals(SnapshotRef.MAIN_BRANCH)
        ? Optional.empty()
        : Optional.of(Instant.ofEpochMilli(table.snapshot(name).timestampMillis()).plusMillis(age));
  }

  /** Removes the expired tags, which Iceberg does only when it also expires snapshots. */
  public static void removeExpired(Table table, Instant time) {
    List<String> expired =
        table.refs().keySet().stream()
            .filter(name -> table.refs().get(name).isTag() && !name.equals(ThinnedHistory.TAG))
            .filter(name -> expiry(table, name).filter(time::isAfter).isPresent())
            .toList();
    if (!expired.isEmpty()) {
      remove(table, expired);
    }
  }
}
