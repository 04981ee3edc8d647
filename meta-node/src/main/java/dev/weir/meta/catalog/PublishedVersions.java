package dev.weir.meta.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.iceberg.MetadataFileName;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;
import org.apache.iceberg.HistoryEntry;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.util.JsonUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metadata files that one attempt to commit a SQL transaction has written. Each is a table's
 * staged version with the history of a single commit: time travel must show neither the states
 * between the transaction's statements nor a change before the COMMIT.
 */
public final class PublishedVersions {
  private static final Logger LOG = LoggerFactory.getLogger(PublishedVersions.class);
  private static final int CONCURRENT_WRITES_MAX = 16;

  private final CatalogContext context;
  private final List<Version> versions;

  /**
   * The version of one relation to publish.
   *
   * @param liveLocation the metadata file to succeed; empty for a new relation
   * @param staged the default instance for a dropped relation
   */
  public record Source(String liveLocation, RelationRecord staged) {}

  /**
   * @param written null if the staged record is published as it is
   */
  private record Version(
      RelationRecord record, @Nullable TableMetadata live, @Nullable TableMetadata written) {}

  private PublishedVersions(CatalogContext context, List<Version> versions) {
    this.context = context;
    this.versions = versions;
  }

  /**
   * Writes the files.
   *
   * @throws dev.weir.contracts.error.WeirException UNAVAILABLE or DISK_FULL
   */
  public static PublishedVersions write(CatalogContext context, List<Source> sources) {
    long now = System.currentTimeMillis();
    try {
      return new PublishedVersions(
          context,
          sources.stream()
              .gather(
                  Gatherers.mapConcurrent(
                      CONCURRENT_WRITES_MAX, source -> write(context, source, now)))
              .toList());
    } catch (RuntimeException failure) {
      throw StorageFailures.isUnavailable(failure) || StorageFailures.isDiskFull(failure)
          ? StorageFailures.toWeirException("writing the tables' metadata", failure)
          : failure;
    }
  }

  private static Version write(CatalogContext context, Source source, long now) {
    String from = source.staged().getMetadataLocation();
    if (from.isEmpty() || source.staged().getView() || from.equals(source.liveLocation())) {
      return new Version(source.staged(), null, null);
    }
    TableMetadata live =
        source.liveLocation().isEmpty() ? null : context.metadata().load(source.liveLocation());
    TableMetadata next =
        MetadataRetention.withDefaults(
            asOneCommit(live, TableMetadataParser.read(context.io(), from), now));
    LocationRule.check(context.root(), next);
    String location =
        next.property(TableProperties.WRITE_METADATA_LOCATION, next.location() + "/metadata")
                .replaceAll("/+$", "")
            + "/"
            + MetadataFileName.generate(
                next, MetadataFileName.versionOf(source.liveLocation()) + 1);
    TableMetadataParser.overwrite(next, context.io().newOutputFile(location));
    return new Version(
        RelationPointer.to(next, location),
        live,
        TableMetadataParser.fromJson(location, TableMetadataParser.toJson(next)));
  }

  /** Edits the JSON form, because Iceberg's builder cannot change the logs. */
  private static TableMetadata asOneCommit(
      @Nullable TableMetadata live, TableMetadata staged, long now) {
    ObjectNode json = (ObjectNode) JsonUtil.parse(TableMetadataParser.toJson(staged), node -> node);
    long time = live == null ? now : Math.max(now, live.lastUpdatedMillis());
    json.put("last-updated-ms", time);
    for (JsonNode snapshot : json.path("snapshots")) {
      if (live == null || live.snapshot(snapshot.path("snapshot-id").asLong()) == null) {
        ((ObjectNode) snapshot).put("timestamp-ms", time);
      }
    }
    ArrayNode history = json.putArray("snapshot-log");
    ArrayNode files = json.putArray("metadata-log");
    Snapshot before = live == null ? null : live.currentSnapshot();
    if (live != null) {
      Set<HistoryEntry> retained = new HashSet<>(staged.snapshotLog());
      live.snapshotLog().stream()
          .filter(retained::contains)
          .forEach(entry -> addSnapshot(history, entry.timestampMillis(), entry.snapshotId()));
      live.previousFiles().forEach(entry -> addFile(files, entry.timestampMillis(), entry.file()));
      addFile(files, live.lastUpdatedMillis(), live.metadataFileLocation());
      int limit =
          staged.propertyAsInt(
              TableProperties.METADATA_PREVIOUS_VERSIONS_MAX,
              TableProperties.METADATA_PREVIOUS_VERSIONS_MAX_DEFAULT);
      while (files.size() > Math.max(1, limit)) {
        files.remove(0);
      }
    }
    Snapshot after = staged.currentSnapshot();
    if (after != null && (before == null || before.snapshotId() != after.snapshotId())) {
      addSnapshot(history, time, after.snapshotId());
    }
    return TableMetadataParser.fromJson(json);
  }

  private static void addSnapshot(ArrayNode log, long millis, long snapshotId) {
    log.addObject().put("timestamp-ms", millis).put("snapshot-id", snapshotId);
  }

  private static void addFile(ArrayNode log, long millis, String file) {
    log.addObject().put("timestamp-ms", millis).put("metadata-file", file);
  }

  /** Returns the record to store for each source, in order. */
  public List<RelationRecord> records() {
    return versions.stream().map(Version::record).toList();
  }

  /** Completes a successful commit. */
  public void finish() {
    for (Version version : versions) {
      if (version.written() != null) {
        context.metadata().put(version.written());
        context.metadata().retention().deleteSuperseded(version.live(), version.written());
      }
    }
  }

  /** Deletes the files of an attempt that was definitely not committed. Never fails. */
  public void abandon() {
    for (Version version : versions) {
      if (version.written() != null) {
        String location = version.record().getMetadataLocation();
        try {
          context.io().deleteFile(location);
        } catch (RuntimeException failure) {
          LOG.warn("cannot delete an uncommitted metadata file: metadata={}", location, failure);
        }
      }
    }
  }
}
