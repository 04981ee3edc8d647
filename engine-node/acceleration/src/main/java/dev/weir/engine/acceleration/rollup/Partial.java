package dev.weir.engine.acceleration.rollup;

import dev.weir.engine.planner.PlannedTable;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;

/**
 * The partial aggregates of the live rows of some data files. Immutable.
 *
 * @param deletes the delete files that applied to each of the data files, by its location
 * @param files the files whose rows add up to the aggregates
 * @param signed whether a file has the negated aggregates of deleted rows
 */
record Partial(Map<String, List<DeleteFile>> deletes, List<RollupFile> files, boolean signed) {
  static Partial of(
      PlannedTable snapshot, List<DataFile> covered, List<RollupFile> files, boolean signed) {
    // Fails if a snapshot lists a file twice, because its rows then count twice.
    return new Partial(
        covered.stream().collect(Collectors.toMap(DataFile::location, snapshot::deletesOf)),
        List.copyOf(files),
        signed);
  }

  /** Returns whether these are the aggregates of exactly the snapshot's rows. */
  boolean matches(PlannedTable snapshot) {
    Set<String> seen = new HashSet<>();
    return deletes.size() == snapshot.files().size()
        && snapshot.files().stream()
            .allMatch(file -> seen.add(file.location()) && matches(snapshot, file));
  }

  /** Returns whether a data file is covered, with the deletes that it has in the snapshot. */
  boolean matches(PlannedTable snapshot, DataFile file) {
    List<DeleteFile> applied = deletes.get(file.location());
    return applied != null
        && (applied.equals(snapshot.deletesOf(file))
            || PlannedTable.liveRowsKey(file, applied).equals(snapshot.liveRowsKey(file)));
  }
}
