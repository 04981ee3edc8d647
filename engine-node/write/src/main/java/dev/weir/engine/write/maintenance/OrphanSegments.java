package dev.weir.engine.write.maintenance;

import dev.weir.contracts.files.UncheckedIo;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.StreamLimits;
import dev.weir.contracts.meta.v1.LogRecord;
import dev.weir.contracts.meta.v1.LogTable;
import dev.weir.contracts.meta.v1.ReadLogRequest;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.StreamDirectory;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * Finds the objects of streamed rows that a table's log does not reference: those of interrupted
 * appends and Streams, and those that were retained for a backup. Thread-safe.
 */
final class OrphanSegments {
  /** Whatever VACUUM retains, a younger object may be awaiting its commit or its backup. */
  private static final Duration AGE_MIN = Duration.ofDays(1);

  private static final Pattern NAME = Pattern.compile("[\\w-]+\\.arrows");
  private static final int PAGE = 1_000;

  private final ObjectStore store;
  private final MetaStreamCalls meta;

  OrphanSegments(ObjectStore store, MetaStreamCalls meta) {
    this.store = store;
    this.meta = meta;
  }

  /**
   * @param folder the key prefix of the table's location
   * @param cutoff objects modified after this time are never orphans
   */
  List<ObjectInfo> find(
      String tenant, TableIdentifier name, String uuid, String folder, Instant cutoff) {
    long cutoffMillis =
        Math.min(cutoff.toEpochMilli(), Instant.now().minus(AGE_MIN).toEpochMilli());
    Map<String, ObjectInfo> orphans = listOlder(StreamDirectory.of(folder), cutoffMillis);
    ReadLogRequest.Builder request =
        ReadLogRequest.newBuilder()
            .setTable(
                LogTable.newBuilder()
                    .setTenant(tenant)
                    .setUuid(uuid)
                    .addAllNamespace(List.of(name.namespace().levels()))
                    .setName(name.name()))
            .setRecordsMax(StreamLimits.RECORDS_PER_CALL_MAX);
    long end = Long.MAX_VALUE;
    while (!orphans.isEmpty() && request.getAfter() < end) {
      var backlog = meta.call(stub -> stub.readLog(request.build()));
      // Records that are appended from now on have new objects.
      end = Math.min(end, backlog.getStatus().getAppended().getSequence());
      List<LogRecord> records = backlog.getRecordsList();
      records.forEach(record -> orphans.remove(record.getFile()));
      request.setAfter(records.isEmpty() ? end : records.getLast().getPosition().getSequence());
    }
    return List.copyOf(orphans.values());
  }

  private Map<String, ObjectInfo> listOlder(String directory, long cutoffMillis) {
    Map<String, ObjectInfo> byName = new LinkedHashMap<>();
    List<ObjectInfo> page = List.of();
    do {
      OrphanCandidates.requireNotCancelled();
      String after = page.isEmpty() ? "" : page.getLast().key();
      page = UncheckedIo.call(() -> store.list(directory, after, PAGE));
      for (ObjectInfo object : page) {
        String name = object.key().substring(directory.length());
        if (object.modifiedEpochMillis() <= cutoffMillis && NAME.matcher(name).matches()) {
          byName.put(name, object);
        }
      }
    } while (page.size() == PAGE && byName.size() < OrphanSearch.ORPHANS_MAX);
    return byName;
  }
}
