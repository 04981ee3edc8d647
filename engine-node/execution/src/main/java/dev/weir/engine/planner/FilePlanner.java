package dev.weir.engine.planner;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.metadata.SingleFlightLoader;
import dev.weir.engine.analyzer.resolve.ForeignLocations;
import dev.weir.engine.analyzer.resolve.ForeignTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.iceberg.LiveRows;
import dev.weir.storage.iceberg.LocationGuard;
import dev.weir.storage.iceberg.RecentVersions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.ManifestReader;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.expressions.Evaluator;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.expressions.InclusiveMetricsEvaluator;
import org.apache.iceberg.expressions.Projections;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.types.Types.StructType;
import org.jspecify.annotations.Nullable;

/**
 * Finds the data files of a snapshot that may contain matching rows, pruning by partition and by
 * column bounds. Manifests are immutable and cached in decoded form, so planning a previously read
 * table does no I/O. Thread-safe.
 */
public final class FilePlanner {
  /**
   * Identifies a manifest's entries. They inherit their sequence numbers and row IDs from the
   * manifest list, so the same file can yield different entries in another snapshot.
   *
   * @param scope the UUID of a foreign table; empty for Weir's own tables
   */
  private record ManifestKey(
      String scope,
      String path,
      StructType partitionType,
      long sequenceNumber,
      @Nullable Long firstRowId) {}

  /** The memory of a decoded manifest's Avro schemas, as a number of entries. */
  private static final int MANIFEST_WEIGHT = 20;

  /** The number of a table's manifests that remain cached, beyond those of two snapshots. */
  private static final int SUPERSEDED_MAX = 16;

  private final FileIO io;
  private final RecentVersions<ManifestKey> versions;
  private final SingleFlightLoader<ManifestKey, DecodedManifest> manifests;
  private final SnapshotDeletes deletes;

  /**
   * Creates the planner.
   *
   * @param entriesMax maximum number of cached manifest entries
   */
  public FilePlanner(FileIO io, int entriesMax) {
    this.io = io;
    this.deletes = new SnapshotDeletes(io, entriesMax);
    Cache<ManifestKey, DecodedManifest> entries =
        Caffeine.newBuilder()
            .maximumWeight(entriesMax)
            .<ManifestKey, DecodedManifest>weigher(
                (key, manifest) -> manifest.files().size() + MANIFEST_WEIGHT)
            .build();
    this.manifests = new SingleFlightLoader<>(entries);
    this.versions = new RecentVersions<>(2 + SUPERSEDED_MAX, entries::invalidate);
  }

  public void clearCaches() {
    manifests.clear();
    deletes.clear();
  }

  /**
   * Plans the scan of a table.
   *
   * @param predicate satisfied by every needed row; {@code alwaysTrue} for all rows
   * @throws WeirException PERMISSION_DENIED if the snapshot has files outside the table's location,
   *     CORRUPT_DATA_FILE if a manifest cannot be read
   */
  public PlannedTable plan(ResolvedTable table, Expression predicate) {
    Snapshot snapshot = table.snapshot();
    if (snapshot == null) {
      return PlannedTable.empty(predicate);
    }
    try {
      return prune(table, snapshot, predicate);
    } catch (WeirException e) {
      throw e;
    } catch (RuntimeException e) {
      throw StorageFailures.ofUnreadable("a manifest of " + table.name(), e);
    }
  }

  private PlannedTable prune(ResolvedTable table, Snapshot snapshot, Expression predicate) {
    List<List<DataFile>> listed = listFiles(table, snapshot);
    boolean all = predicate.op() == Expression.Operation.TRUE;
    boolean none = predicate.op() == Expression.Operation.FALSE;
    InclusiveMetricsEvaluator bounds =
        all || none ? null : new InclusiveMetricsEvaluator(table.schema(), predicate, true);
    Map<Integer, Evaluator> partitions = new HashMap<>();
    List<DataFile> files = new ArrayList<>();
    Map<String, List<DeleteFile>> deleteFiles = deletes.of(table, snapshot);
    int filesTotal = 0;
    long rowsTotal = 0;
    long bytesTotal = 0;
    for (List<DataFile> manifest : listed) {
      for (DataFile file : manifest) {
        filesTotal++;
        rowsTotal += LiveRows.atMost(file, deleteFiles.getOrDefault(file.location(), List.of()));
        bytesTotal += file.fileSizeInBytes();
        if (bounds == null
            ? !none
            : (partitions
                    .computeIfAbsent(file.specId(), id -> partition(table, id, predicate))
                    .eval(file.partition())
                && bounds.eval(file))) {
          files.add(file);
        }
      }
    }
    return new PlannedTable(files, predicate, filesTotal, rowsTotal, bytesTotal, deleteFiles);
  }

  private static Evaluator partition(ResolvedTable table, int specId, Expression predicate) {
    PartitionSpec spec = table.metadata().specsById().get(specId);
    // Skip partition pruning when reading with an older schema: partition specs use the current
    // column names, which may differ.
    Expression projected =
        spec.isUnpartitioned() || table.schema().schemaId() != table.metadata().currentSchemaId()
            ? Expressions.alwaysTrue()
            : Projections.inclusive(spec, true).project(predicate);
    return new Evaluator(spec.partitionType(), projected, true);
  }

  /** Returns the data files of each manifest, after checking their locations. */
  private List<List<DataFile>> listFiles(ResolvedTable table, Snapshot snapshot) {
    ForeignTable foreign = table.foreign();
    if (foreign != null) {
      return foreign.files() != null
          ? List.of(foreign.files())
          : snapshot.dataManifests(foreign.storage().io()).stream()
              .map(
                  manifest ->
                      manifests.load(keyOf(table, manifest), _ -> read(table, manifest)).files())
              .toList();
    }
    LocationGuard guard = new LocationGuard(table.name().toString(), table.metadata().location());
    guard.requireManifests(snapshot, io);
    List<List<DataFile>> files = new ArrayList<>();
    List<ManifestKey> keys = new ArrayList<>();
    AtomicBoolean missed = new AtomicBoolean();
    for (ManifestFile manifest : snapshot.dataManifests(io)) {
      keys.add(keyOf(table, manifest));
      DecodedManifest decoded =
          manifests.load(
              keys.getLast(),
              _ -> {
                missed.set(true);
                return read(table, manifest);
              });
      // Check on every use, because the cached manifest may have been loaded for a different table.
      decoded.requireWithin(guard);
      files.add(decoded.files());
    }
    if (missed.get()) {
      versions.addAll(table.metadata().location(), keys);
    }
    return files;
  }

  private static ManifestKey keyOf(ResolvedTable table, ManifestFile manifest) {
    // Partition values are decoded with the present types of their columns, which can be widened.
    PartitionSpec spec = table.metadata().spec(manifest.partitionSpecId());
    return new ManifestKey(
        table.foreign() == null ? "" : table.metadata().uuid(),
        manifest.path(),
        spec.partitionType(),
        manifest.sequenceNumber(),
        manifest.firstRowId());
  }

  private DecodedManifest read(ResolvedTable table, ManifestFile manifest) {
    List<DataFile> files = new ArrayList<>();
    ForeignTable foreign = table.foreign();
    FileIO source = foreign == null ? io : foreign.storage().io();
    try (ManifestReader<DataFile> reader =
        ManifestFiles.read(manifest, source, table.metadata().specsById())) {
      for (DataFile file : reader) {
        files.add(
            foreign == null
                ? file.copy()
                : ForeignLocations.relocate(file.copy(), reader.spec(), foreign.storage()));
      }
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
    return DecodedManifest.of(files);
  }
}
