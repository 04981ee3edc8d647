package dev.weir.engine.write.apply;

import dev.weir.contracts.caller.Caller;
import dev.weir.engine.write.segment.SegmentRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Segments and property updates to commit to a table together. Immutable.
 *
 * @param tableUuid the UUID that the table must have
 * @param cluster the ComputeCluster that applies the segments; null for the default cluster
 * @param segments in log order; empty to change only properties
 * @param expected the values that properties must have; empty for a property that must be unset
 * @param updates the new values of properties; empty for a property to remove
 * @param stagedBy the caller in whose transaction the set is staged; null to commit it
 * @param strict whether a rejected row fails the set
 */
public record ChangeSet(
    TableIdentifier table,
    UUID tableUuid,
    @Nullable String cluster,
    List<SegmentRef> segments,
    Map<String, Optional<String>> expected,
    Map<String, Optional<String>> updates,
    @Nullable Caller stagedBy,
    boolean strict) {
  /** Maximum number of segments, so that a set fits in one message to a compute node. */
  public static final int SEGMENTS_MAX = 10_000;

  /** The property that every set from a table's log updates. */
  public static final String LOG_ID = "weir.stream.log-id";

  public ChangeSet {
    if (segments.size() > SEGMENTS_MAX) {
      throw new IllegalArgumentException("too many segments: " + segments.size());
    }
    segments = List.copyOf(segments);
    expected = Map.copyOf(expected);
    updates = Map.copyOf(updates);
  }

  /** Creates a set that commits on its own. */
  public ChangeSet(
      TableIdentifier table,
      UUID tableUuid,
      @Nullable String cluster,
      List<SegmentRef> segments,
      Map<String, Optional<String>> expected,
      Map<String, Optional<String>> updates) {
    this(table, tableUuid, cluster, segments, expected, updates, null, false);
  }

  /** Returns the same set as a part of the caller's transaction. */
  public ChangeSet stagedBy(Caller caller) {
    return new ChangeSet(table, tableUuid, cluster, segments, expected, updates, caller, strict);
  }

  /** Returns the same set with another treatment of rejected rows. */
  public ChangeSet withStrict(boolean value) {
    return new ChangeSet(table, tableUuid, cluster, segments, expected, updates, stagedBy, value);
  }

  /** Returns whether the set is a single record of a table's log. Each record has its own file. */
  boolean isOneLogRecord() {
    return updates.containsKey(LOG_ID)
        && segments.stream().map(SegmentRef::location).distinct().count() == 1;
  }

  /** Returns whether the properties have their expected values. */
  boolean appliesTo(Map<String, String> properties) {
    return expected.entrySet().stream()
        .allMatch(
            each -> each.getValue().equals(Optional.ofNullable(properties.get(each.getKey()))));
  }

  /** Returns whether the set is stale once it is committed, so that it cannot commit twice. */
  public boolean commitsOnce() {
    return expected.entrySet().stream()
        .anyMatch(
            each -> !updates.getOrDefault(each.getKey(), each.getValue()).equals(each.getValue()));
  }
}
