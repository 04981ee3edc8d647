package dev.weir.engine.write;

import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.iceberg.LocationGuard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.MetricsConfig;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.Table;

/**
 * Moves staged data files to the table's location, so that a commit can reference them.
 * Thread-safe.
 */
public final class FilePublisher {
  private final ObjectStore store;

  FilePublisher(ObjectStore store) {
    this.store = store;
  }

  /**
   * Moves the files to the table's data directory. Their object keys are first recorded in a
   * journal, so that the files can be cleaned up if the process is killed.
   */
  public List<DataFile> publish(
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
    work.journal(locations.stream().map(store::keyOf).toList());
    List<DataFile> published = new ArrayList<>();
    try {
      for (int i = 0; i < files.size(); i++) {
        published.add(publish(table, files.get(i), locations.get(i), metrics));
      }
    } catch (IOException failure) {
      withdraw(published);
      throw failure;
    }
    return published;
  }

  private DataFile publish(Table table, WrittenFile file, String location, MetricsConfig metrics)
      throws IOException {
    store.moveFile(store.keyOf(location), file.path(), PutCondition.IF_ABSENT);
    SortOrder order = table.sortOrder();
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

  /** Deletes files that were moved to the table's location but not committed. */
  void withdraw(List<DataFile> files) throws IOException {
    store.delete(files.stream().map(file -> store.keyOf(file.location())).toList());
  }
}
