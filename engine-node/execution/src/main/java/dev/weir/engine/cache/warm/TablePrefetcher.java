package dev.weir.engine.cache.warm;

import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.planner.FilePlanner;
import dev.weir.engine.planner.FileRead;
import dev.weir.storage.iceberg.Replication;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.expressions.Expressions;

/** Prefetches a table's current data files into this node's disk cache. Thread-safe. */
public final class TablePrefetcher {
  /** Files are fetched in batches of this size, so that small files download concurrently. */
  private static final int BATCH_SIZE = 32;

  private static final Duration FETCH_TIMEOUT = Duration.ofMinutes(10);

  private final IcebergMetadataCache metadata;
  private final FilePlanner planner;
  private final DataFileLocator locator;
  private final Counter tables;

  /**
   * Creates the prefetcher.
   *
   * @param metadata the metadata cache that queries use, so that they benefit from the metadata
   *     read here
   * @param planner the file planner that queries use, for the same reason
   * @param registry registry for the node's metrics
   */
  public TablePrefetcher(
      IcebergMetadataCache metadata,
      FilePlanner planner,
      DataFileLocator locator,
      CollectorRegistry registry) {
    this.metadata = metadata;
    this.planner = planner;
    this.locator = locator;
    this.tables =
        Counter.build(
                "weir_warm_tables",
                "Number of tables prefetched to the node before a query read them; a "
                    + "table counts again after each change.")
            .register(registry);
  }

  /** Returns a table's replication factor. */
  int loadReplication(Relation relation) {
    return Replication.of(metadata.table(relation.getMetadataLocation()).properties());
  }

  /**
   * Prefetches a table into free cache space, without evicting other files.
   *
   * @param includeData true to fetch the data as well as the footers
   * @return false if part of the table did not fit
   * @throws dev.weir.contracts.error.WeirException if the table cannot be read or fetched
   */
  boolean prefetch(Relation relation, boolean includeData) {
    TableMetadata table = metadata.table(relation.getMetadataLocation());
    ResolvedTable resolved =
        new ResolvedTable(
            RelationName.of(relation.getName()),
            Policy.getDefaultInstance(),
            Pin.NOW,
            table,
            table.schema(),
            table.currentSnapshot());
    List<FileRead> reads =
        planner.plan(resolved, Expressions.alwaysTrue()).files().stream()
            .map((DataFile file) -> new FileRead(file, includeData ? null : Set.of()))
            .toList();
    for (int from = 0; from < reads.size(); from += BATCH_SIZE) {
      List<FileRead> batch = reads.subList(from, Math.min(reads.size(), from + BATCH_SIZE));
      if (!locator.load(batch, Instant.now().plus(FETCH_TIMEOUT))) {
        return false;
      }
    }
    tables.inc();
    return true;
  }
}
