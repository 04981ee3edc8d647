package dev.weir.engine.write.file;

import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.storage.ObjectKeys;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.iceberg.LocationGuard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.MetricsConfig;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.Table;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves staged data files to the table's location, so that a commit can reference them.
 * Thread-safe.
 */
public final class FilePublisher {
  private static final Logger LOG = LoggerFactory.getLogger(FilePublisher.class);

  private final ObjectStore store;

  FilePublisher(ObjectStore store) {
    this.store = store;
  }

  /**
   * Moves the files to the table's data directory. Their object keys are first recorded in a
   * journal, so that the files can be cleaned up if the process is killed.
   */
  public List<DataFile> publish(WriteScope scope, List<WrittenFile> files) {
    try {
      return files.isEmpty()
          ? List.of()
          : publish(scope.table(), files, scope.context().queryId(), scope.work());
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
  }

  private List<DataFile> publish(
      Table table, List<WrittenFile> files, String queryId, StagedWork work) throws IOException {
    MetricsConfig metrics = MetricsConfig.forTable(table);
    List<String> locations = new ArrayList<>();
    for (int i = 0; i < files.size(); i++) {
      WrittenFile file = files.get(i);
      String name = queryId + "-" + i + "-" + UUID.randomUUID() + ".parquet";
      locations.add(
          file.partition() == null
              ? table.locationProvider().newDataLocation(name)
              : table
                  .locationProvider()
                  .newDataLocation(file.partitioning(), file.partition(), name));
    }
    locations.forEach(LocationGuard.of(table)::require);
    locations.replaceAll(location -> escapePartitions(table, location));
    work.journal(locations.stream().map(store::keyOf).toList());
    List<DataFile> published = new ArrayList<>();
    try {
      for (int i = 0; i < files.size(); i++) {
        published.add(publish(table, files.get(i), locations.get(i), metrics));
      }
    } catch (IOException failure) {
      withdrawQuietly(published.stream().map(DataFile::location).toList());
      throw failure;
    }
    return published;
  }

  private DataFile publish(Table table, WrittenFile file, String location, MetricsConfig metrics)
      throws IOException {
    move(file.path(), location);
    SortOrder order =
        TableLayout.satisfiesSortOrder(file.orderBy(), table)
            ? table.sortOrder()
            : SortOrder.unsorted();
    DataFiles.Builder data = DataFiles.builder(file.partitioning());
    if (file.partition() != null) {
      data.withPartition(file.partition());
    }
    return data.withPath(location)
        .withFormat(FileFormat.PARQUET)
        .withFileSizeInBytes(file.bytes())
        .withMetrics(FileMetrics.of(file, table.schema(), metrics))
        .withSplitOffsets(file.rowGroupOffsets())
        .withSortOrder(order)
        .build();
  }

  /** Chooses the location of a delete file for a data file, and records it in the journal. */
  String newDeleteLocation(WriteScope scope, DataFile data, FileFormat format) throws IOException {
    Table table = scope.table();
    String name =
        format.addExtension(scope.context().queryId() + "-" + UUID.randomUUID() + "-deletes");
    PartitionSpec spec = table.specs().get(data.specId());
    String location =
        spec.isUnpartitioned()
            ? table.locationProvider().newDataLocation(name)
            : table.locationProvider().newDataLocation(spec, data.partition(), name);
    LocationGuard.of(table).require(location);
    String escaped = escapePartitions(table, location);
    scope.work().journal(List.of(store.keyOf(escaped)));
    return escaped;
  }

  /** Iceberg does not escape the dot of a partition value such as {@code Inc.}. */
  private static String escapePartitions(Table table, String location) {
    String root = table.location();
    return location.startsWith(root)
        ? root + ObjectKeys.escapeDirectories(location.substring(root.length()))
        : location;
  }

  /** Moves a staged file to a location that is in the journal. */
  void move(Path staged, String location) throws IOException {
    store.moveFile(store.keyOf(location), staged, PutCondition.IF_ABSENT);
  }

  /** Deletes files that were published but not committed. Any that remain are left for VACUUM. */
  public void withdrawQuietly(List<String> locations) {
    if (locations.isEmpty()) {
      return;
    }
    // A cancelled write must still clean up, and the store fails on an interrupted thread.
    boolean interrupted = Thread.interrupted();
    try {
      store.delete(locations.stream().map(store::keyOf).toList());
    } catch (IOException failure) {
      LOG.warn("cannot delete uncommitted files: count=" + locations.size(), failure);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
