package dev.weir.engine.acceleration.rollup;

import dev.weir.engine.analyzer.rollup.RollupShape;
import dev.weir.engine.execution.statement.RollupScans;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.planner.PlannedTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.apache.iceberg.DataFile;
import org.jspecify.annotations.Nullable;

/**
 * Computes the next contents of one rollup, whose files it holds until it is closed. Used by one
 * thread.
 */
final class RollupUpdate implements AutoCloseable {
  /** A rollup has at most one group for this many rows of its table. */
  private static final int ROWS_PER_GROUP_MIN = 10;

  private static final long GROUPS_MAX = 5_000_000;

  /** A rollup of this size is cheap, whatever the size of its table. */
  private static final long SMALL_GROUPS = 10_000;

  /**
   * Data files share a part up to this fraction of the table, because each part repeats the groups.
   */
  private static final int PARTS = 8;

  private static final long PART_ROWS_MAX = 8_000_000;
  private static final int SAMPLES_PER_LIMIT = 5;

  /**
   * If keys are drawn evenly from five times as many values as a sample has rows, the sample has (1
   * - e^-0.2) / (1 - e^-0.1) times the groups of its first half.
   */
  private static final double GROWTH_MAX = 1.905;

  private final Rollup rollup;
  private final RollupShape shape;
  private final RollupScans scans;
  private final RollupStore store;
  private final DeletedValues deletedValues;
  private final PlannedTable snapshot;
  private final long groupsMax;
  private final List<RollupFile> held = new ArrayList<>();

  RollupUpdate(Rollup rollup, RollupScans scans, RollupStore store, DeletedValues deletedValues) {
    this.rollup = rollup;
    this.shape = rollup.shape();
    this.scans = scans;
    this.store = store;
    this.deletedValues = deletedValues;
    this.snapshot = scans.snapshot(shape.fact());
    this.groupsMax =
        Math.clamp(
            Math.min(snapshot.rowsTotal() / ROWS_PER_GROUP_MIN, rollup.missRows(snapshot)),
            SMALL_GROUPS,
            GROUPS_MAX);
  }

  /**
   * Determines the columns of a new rollup.
   *
   * @throws RollupException if they cannot be stored, or if a sample predicts too many groups
   */
  RollupColumns inspect() {
    List<DataFile> files = new ArrayList<>();
    long available = 0;
    for (DataFile file : largestFirst(snapshot.files())) {
      if (available < groupsMax) {
        files.add(file);
        available += file.recordCount();
      }
    }
    RollupScans.Input sample = input(files, null);
    RollupColumns columns =
        new RollupColumns(
            shape,
            scans.list(
                sample,
                tables -> "SELECT column_type FROM (DESCRIBE " + shape.partialsSql(tables) + ")"));
    if (groupsMax > SMALL_GROUPS
        && !shape.keys().isEmpty()
        && predictsTooManyGroups(sample, groupsMax / SAMPLES_PER_LIMIT)) {
      throw new RollupException(Refusal.TOO_MANY_GROUPS);
    }
    return columns;
  }

  private boolean predictsTooManyGroups(RollupScans.Input sample, long rows) {
    long half = countGroups(sample, rows / 2);
    if (half <= rows / 2 / ROWS_PER_GROUP_MIN) {
      return false;
    }
    long groups = countGroups(sample, rows);
    // In rows that are ordered by time, a key such as the weekday repeats only in a larger sample.
    return groups > half * GROWTH_MAX
        && (groups > rows / 2 || rows == groupsMax || predictsTooManyGroups(sample, groupsMax));
  }

  private long countGroups(RollupScans.Input sample, long rows) {
    return Long.parseLong(
        scans
            .list(
                sample,
                tables -> {
                  List<String> limited = new ArrayList<>(tables);
                  limited.set(
                      shape.factIndex(),
                      "(SELECT * FROM " + tables.get(shape.factIndex()) + " LIMIT " + rows + ")");
                  return "SELECT count(*) FROM (" + shape.partialsSql(limited) + ")";
                })
            .getFirst());
  }

  /** Returns the contents for the statement's snapshot. */
  RollupContents apply(RollupColumns columns, RollupChanges changes) {
    List<Partial> parts = new ArrayList<>(changes.parts());
    List<RollupFile> files = new ArrayList<>();
    changes.reused().forEach(partial -> files.addAll(partial.files()));
    boolean signed = changes.reused().stream().anyMatch(Partial::signed);
    if (!changes.deleted().isEmpty()) {
      files.add(negate(columns, changes.deleted()));
      signed = true;
    }
    for (List<DataFile> batch : batches(changes.missing())) {
      RollupFile file = aggregate(columns, input(batch, null), false);
      parts.add(Partial.of(snapshot, batch, List.of(file), false));
      files.add(file);
      if (RollupFile.rowsOf(files) > 2 * groupsMax) {
        // Only a merge shows whether the parts have the same groups.
        RollupFile merged = merge(columns, files, signed);
        files.clear();
        files.add(merged);
        signed = false;
      }
    }
    return new RollupContents(
        columns, Partial.of(snapshot, snapshot.files(), files, signed), List.copyOf(parts));
  }

  /** Returns equal contents whose total is one sorted file. */
  RollupContents merge(RollupContents contents) {
    Partial total = contents.total();
    RollupFile merged = merge(contents.columns(), total.files(), total.signed());
    return new RollupContents(
        contents.columns(), new Partial(total.deletes(), List.of(merged), false), contents.parts());
  }

  private RollupFile merge(RollupColumns columns, List<RollupFile> files, boolean signed) {
    return write(path -> scans.write(columns.merge(files, signed, rollup.filteredKeys()), path));
  }

  private RollupFile negate(RollupColumns columns, Map<DataFile, List<Long>> positions) {
    DeletedValues.Rows rows = deletedValues.load(rollup, positions, scans);
    held.add(rows.file());
    if (rows.file().rows() != positions.values().stream().mapToLong(List::size).sum()) {
      throw new IllegalStateException("a deleted row is not in its data file");
    }
    HotScan scan = new HotScan(RollupFile.scan(List.of(rows.file())), rows.columns());
    return aggregate(columns, input(List.copyOf(positions.keySet()), scan), true);
  }

  private RollupFile aggregate(RollupColumns columns, RollupScans.Input input, boolean negated) {
    return write(
        path ->
            scans.write(
                input,
                tables ->
                    columns.encode(shape.partialsSql(tables), negated)
                        + " LIMIT "
                        + (groupsMax + 1),
                path));
  }

  private RollupFile write(ToLongFunction<Path> writer) {
    RollupFile file =
        store.write(
            rollup,
            path -> {
              long rows = writer.applyAsLong(path);
              if (rows > groupsMax) {
                throw new RollupException(Refusal.TOO_MANY_GROUPS);
              }
              return rows;
            });
    held.add(file);
    return file;
  }

  private RollupScans.Input input(List<DataFile> files, @Nullable HotScan rows) {
    return new RollupScans.Input(shape, rollup.columns(), files, rows);
  }

  /** Separates small files from large ones, because compaction soon replaces them. */
  private List<List<DataFile>> batches(List<DataFile> files) {
    long rowsMax = Math.min(PART_ROWS_MAX, snapshot.rowsTotal() / PARTS);
    List<List<DataFile>> batches = new ArrayList<>();
    long rows = 0;
    for (DataFile file : largestFirst(files)) {
      if (batches.isEmpty()
          || rows + file.recordCount() > rowsMax
          || file.recordCount() * PARTS < batches.getLast().getFirst().recordCount()) {
        batches.add(new ArrayList<>());
        rows = 0;
      }
      batches.getLast().add(file);
      rows += file.recordCount();
    }
    return batches;
  }

  private static List<DataFile> largestFirst(List<DataFile> files) {
    return files.stream()
        .sorted(Comparator.comparingLong(DataFile::recordCount).reversed())
        .toList();
  }

  @Override
  public void close() {
    held.forEach(RollupFile::release);
  }
}
