package dev.weir.engine.planner;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.expressions.Expression;

/**
 * What of a table has to be read.
 *
 * @param files that may hold rows that the statement needs
 * @param predicate that rows have to meet to be needed
 * @param filesTotal data files of the snapshot
 * @param rowsTotal rows of the snapshot
 * @param bytesTotal bytes of all its files
 * @param deletes by location of the data files that have some: rows of them are deleted
 */
public record PlannedTable(
    List<DataFile> files,
    Expression predicate,
    int filesTotal,
    long rowsTotal,
    long bytesTotal,
    Map<String, List<DeleteFile>> deletes) {

  /** Nothing. */
  public static PlannedTable empty(Expression predicate) {
    return new PlannedTable(List.of(), predicate, 0, 0, 0, Map.of());
  }

  /** The same with some of the files alone. */
  public PlannedTable only(Predicate<DataFile> some) {
    return new PlannedTable(
        files.stream().filter(some).toList(),
        predicate,
        filesTotal,
        rowsTotal,
        bytesTotal,
        deletes);
  }

  /** What says which rows of a data file are deleted; empty: none is. */
  public List<DeleteFile> deletesOf(DataFile file) {
    return deletes.getOrDefault(file.location(), List.of());
  }

  /** A name for the rows of a data file: another one when more of them are deleted. */
  public String rowsOf(DataFile file) {
    return rowsOf(file, deletesOf(file));
  }

  /** The same for any data file. */
  public static String rowsOf(DataFile file, List<DeleteFile> deletes) {
    return deletes.stream()
        .map(delete -> "\n" + delete.location() + "#" + delete.contentOffset())
        .sorted()
        .collect(Collectors.joining("", file.location(), ""));
  }
}
