package dev.weir.engine.execution.duckdb;

import dev.weir.engine.planner.PlannedTable;
import dev.weir.storage.iceberg.LiveRows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFile;

/**
 * The data files whose rows a hot tier file holds. Each data file has a number, and each row is
 * stored with a key made of that number and the row's position, so that it can be deleted later.
 * Immutable.
 */
public final class HotContents {
  /** The range of row keys that each data file is given. */
  static final long KEYS_PER_FILE = 1L << 36;

  static final HotContents EMPTY = new HotContents(Map.of(), 0);

  /**
   * @param version the {@link PlannedTable#liveRowsKey} at the time of the copy
   */
  private record Copy(long number, String version, long rows) {}

  /**
   * The changes that bring a hot tier file to another snapshot.
   *
   * @param added the data files to copy
   * @param changed the copied data files whose delete files differ
   * @param removed the numbers of the copied data files that the snapshot lacks
   * @param rowsRemoved the number of rows in the removed files
   */
  public record Changes(
      List<DataFile> added, List<DataFile> changed, List<Long> removed, long rowsRemoved) {}

  private final Map<String, Copy> byLocation;
  private final long nextNumber;

  private HotContents(Map<String, Copy> byLocation, long nextNumber) {
    this.byLocation = byLocation;
    this.nextNumber = nextNumber;
  }

  /** Compares the contents with all data files of a snapshot. */
  public Changes changesTo(PlannedTable snapshot) {
    Map<String, Copy> removed = new HashMap<>(byLocation);
    List<DataFile> added = new ArrayList<>();
    List<DataFile> changed = new ArrayList<>();
    for (DataFile file : snapshot.files()) {
      Copy copy = removed.remove(file.location());
      if (copy == null) {
        added.add(file);
      } else if (!copy.version().equals(snapshot.liveRowsKey(file))) {
        changed.add(file);
      }
    }
    return new Changes(
        added,
        changed,
        removed.values().stream().map(Copy::number).toList(),
        removed.values().stream().mapToLong(Copy::rows).sum());
  }

  /** Returns the number that the next data file is given. */
  long nextNumber() {
    return nextNumber;
  }

  /** Returns the key of the first row of a copied data file. */
  long firstKeyOf(DataFile file) {
    return byLocation.get(file.location()).number() * KEYS_PER_FILE;
  }

  /**
   * Returns the contents after the changes to a snapshot are applied.
   *
   * @param added the added data files, numbered from {@link #nextNumber}
   */
  HotContents after(PlannedTable snapshot, List<DataFile> added) {
    Map<String, Long> numbers = new HashMap<>();
    byLocation.forEach((location, copy) -> numbers.put(location, copy.number()));
    for (int i = 0; i < added.size(); i++) {
      numbers.put(added.get(i).location(), nextNumber + i);
    }
    Map<String, Copy> copies = new HashMap<>();
    for (DataFile file : snapshot.files()) {
      copies.put(
          file.location(),
          new Copy(
              numbers.get(file.location()),
              snapshot.liveRowsKey(file),
              LiveRows.atMost(file, snapshot.deletesOf(file))));
    }
    return new HotContents(copies, nextNumber + added.size());
  }
}
