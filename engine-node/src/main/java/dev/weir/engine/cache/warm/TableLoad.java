package dev.weir.engine.cache.warm;

import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.resolve.MetadataCache;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.FilePlaces;
import dev.weir.engine.planner.FilePlanner;
import dev.weir.engine.planner.FileRead;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.expressions.Expressions;

/** Brings the current data files of a table to this machine. Thread-safe. */
public final class TableLoad {
  /** So many at once, that small ones do not wait for one another. */
  private static final int FILES_AT_ONCE = 32;

  private static final Duration FILES_WITHIN = Duration.ofMinutes(10);

  private final MetadataCache metadata;
  private final FilePlanner planner;
  private final FilePlaces places;
  private final Counter tables;

  /**
   * @param metadata that queries use, and so {@code planner}: they find there what was read here
   * @param registry of the node's metrics
   */
  public TableLoad(
      MetadataCache metadata, FilePlanner planner, FilePlaces places, CollectorRegistry registry) {
    this.metadata = metadata;
    this.planner = planner;
    this.places = places;
    this.tables =
        Counter.build(
                "weir_warm_tables",
                "Tables that were brought to the node before a query read them, each change anew.")
            .register(registry);
  }

  /**
   * Brings a table as long as there is room for it; nothing that is here goes for it.
   *
   * @param all its data, too, and not its footers alone
   * @return false when there was no room for some of it
   * @throws dev.weir.contracts.error.WeirException when it cannot be read or fetched
   */
  boolean run(Relation relation, boolean all) {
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
            .map((DataFile file) -> new FileRead(file, all ? null : Set.of()))
            .toList();
    for (int from = 0; from < reads.size(); from += FILES_AT_ONCE) {
      List<FileRead> some = reads.subList(from, Math.min(reads.size(), from + FILES_AT_ONCE));
      if (!places.load(some, Instant.now().plus(FILES_WITHIN))) {
        return false;
      }
    }
    tables.inc();
    return true;
  }
}
