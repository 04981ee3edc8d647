package dev.weir.engine.acceleration.rollup;

import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.execution.statement.RollupScans;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.DataFile;
import org.jspecify.annotations.Nullable;

/**
 * The work that brings a rollup to a snapshot.
 *
 * @param reused stored aggregates of disjoint data files, all of which are in the snapshot
 * @param parts the stored parts to retain
 * @param deleted the positions of the rows to subtract from {@code reused}
 * @param missing the data files to aggregate
 */
record RollupChanges(
    List<Partial> reused,
    List<Partial> parts,
    Map<DataFile, List<Long>> deleted,
    List<DataFile> missing) {
  private static final int DELETED_ROWS_MAX = 100_000;

  /** Each file is a branch of one statement. */
  private static final int DELETED_FILES_MAX = 200;

  /** Fetching one row costs at most a scan of its row group. */
  private static final long ROW_GROUP_ROWS = 122_880;

  /** Aggregating this many rows takes about as long as the fixed costs of a query. */
  private static final long CHEAP_ROWS = 100_000;

  /** Compares stored contents, if any, with the statement's snapshot of the fact table. */
  static RollupChanges of(@Nullable RollupContents stored, RelationKey fact, RollupScans scans) {
    List<DataFile> all = scans.snapshot(fact).files();
    if (stored == null) {
      return new RollupChanges(List.of(), List.of(), Map.of(), all);
    }
    Comparison comparison = new Comparison(fact, scans, stored.columns().isSubtractable());
    List<Partial> reused = new ArrayList<>();
    boolean whole = comparison.reuse(stored.total());
    if (whole) {
      reused.add(stored.total());
    } else {
      for (Partial part : stored.parts()) {
        if (comparison.reuse(part)) {
          reused.add(part);
        }
      }
    }
    return new RollupChanges(
        reused,
        whole ? stored.parts() : reused,
        comparison.deleted,
        List.copyOf(comparison.uncovered.values()));
  }

  /**
   * Returns whether a query that would otherwise scan {@code missRows} should do the work itself.
   */
  boolean isCheaperThan(long missRows) {
    long aggregated = missing.stream().mapToLong(DataFile::recordCount).sum();
    long searched =
        deleted.entrySet().stream()
            .mapToLong(
                file ->
                    Math.min(file.getKey().recordCount(), file.getValue().size() * ROW_GROUP_ROWS))
            .sum();
    // A search reads fewer values than a scan, and the rollups of a table share it.
    return aggregated * BuildBackoff.BUILD_SCANS + searched / 2
        <= Math.max(missRows, CHEAP_ROWS * BuildBackoff.BUILD_SCANS);
  }

  private static final class Comparison {
    private final RelationKey fact;
    private final RollupScans scans;
    private final boolean subtractable;
    private final Map<String, DataFile> uncovered = new LinkedHashMap<>();
    private final Map<DataFile, List<Long>> deleted = new LinkedHashMap<>();
    private long deletedRows;

    Comparison(RelationKey fact, RollupScans scans, boolean subtractable) {
      this.fact = fact;
      this.scans = scans;
      this.subtractable = subtractable;
      scans.snapshot(fact).files().forEach(file -> uncovered.put(file.location(), file));
    }

    /** Marks the data files of a partial as covered, if it is valid or can be corrected. */
    boolean reuse(Partial partial) {
      if (!uncovered.keySet().containsAll(partial.deletes().keySet())) {
        return false;
      }
      List<DataFile> changed =
          partial.deletes().keySet().stream()
              .map(uncovered::get)
              .filter(file -> !partial.matches(scans.snapshot(fact), file))
              .toList();
      if (!changed.isEmpty()
          && (!subtractable || deleted.size() + changed.size() > DELETED_FILES_MAX)) {
        return false;
      }
      Map<DataFile, List<Long>> found = new LinkedHashMap<>();
      long rows = deletedRows;
      for (DataFile file : changed) {
        Optional<List<Long>> positions =
            scans.listDeletedSince(
                fact, file, partial.deletes().get(file.location()), DELETED_ROWS_MAX - rows);
        if (positions.isEmpty()) {
          return false;
        }
        found.put(file, positions.get());
        rows += positions.get().size();
      }
      found.values().removeIf(List::isEmpty);
      deleted.putAll(found);
      deletedRows = rows;
      partial.deletes().keySet().forEach(uncovered::remove);
      return true;
    }
  }
}
