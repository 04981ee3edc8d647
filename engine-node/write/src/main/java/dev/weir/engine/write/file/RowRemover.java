package dev.weir.engine.write.file;

import dev.weir.engine.execution.scan.FileRows;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.engine.write.table.WriteStep;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.RowLevelOperationMode;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.TableUtil;
import org.apache.iceberg.util.ContentFileUtil;

/**
 * Removes rows from data files, by writing a delete file or by rewriting the data file. The new
 * files are reused by later commit attempts unless their data file has changed. Not thread-safe.
 */
public final class RowRemover {
  /** The share of deleted rows at which a data file is rewritten. */
  private static final double REWRITE_SHARE = 0.2;

  /** The largest file that is rewritten while other writers of the table wait to commit. */
  private static final long BLOCKING_REWRITE_BYTES_MAX = 4L << 20;

  /** The number of delete files that are written at a time, to hide the latency of the store. */
  private static final int DELETE_WRITERS_MAX = 8;

  private static final List<String> MODE_PROPERTIES =
      List.of(TableProperties.DELETE_MODE, TableProperties.UPDATE_MODE, TableProperties.MERGE_MODE);

  private record Removal(LiveFile file, RowPositions.Part rows, FileChanges changes) {
    boolean appliesTo(LiveFile now, RowPositions.Part wanted) {
      boolean independent =
          changes.removed().isEmpty()
              && changes.removedDeletes().isEmpty()
              && changes.addedDeletes().stream().noneMatch(ContentFileUtil::isDV);
      return rows.equals(wanted) && (independent || file.hasSameRows(now));
    }
  }

  private final WriteScope scope;
  private final Map<String, Removal> removals = new LinkedHashMap<>();

  public RowRemover(WriteScope scope) {
    this.scope = scope;
  }

  /** Which data files may be rewritten. */
  public enum Rewrites {
    ALL(Long.MAX_VALUE),
    SMALL(BLOCKING_REWRITE_BYTES_MAX),
    NONE(-1);

    private final long bytesMax;

    Rewrites(long bytesMax) {
      this.bytesMax = bytesMax;
    }
  }

  /**
   * Returns the changes that remove exactly these rows. Their files are already in the store.
   *
   * @param rows live rows of {@code version}
   */
  public FileChanges remove(RowPositions rows, TableVersion version, Rewrites rewrites)
      throws InterruptedException {
    for (Removal earlier : List.copyOf(removals.values())) {
      String location = earlier.file().location();
      RowPositions.Part wanted = rows.files().get(location);
      if (wanted == null || !earlier.appliesTo(version.require(location), wanted)) {
        removals.remove(location);
        scope.writer().publisher().withdrawQuietly(earlier.changes().addedLocations());
      }
    }
    List<WriteStep<Removal>> missing = new ArrayList<>();
    rows.files()
        .forEach(
            (location, part) -> {
              if (!removals.containsKey(location)) {
                LiveFile file = version.require(location);
                missing.add(
                    () ->
                        new Removal(
                            file,
                            part,
                            remove(file, part.rows(), rows.positionsIn(location), rewrites)));
              }
            });
    // A rewrite needs much more memory than a delete file.
    boolean light = rewrites == Rewrites.NONE && !isCopyOnWrite(scope.table());
    ConcurrentSteps.run(
        missing,
        light ? DELETE_WRITERS_MAX : 1,
        done -> removals.put(done.file().location(), done));
    return changes();
  }

  /** Returns the changes that have been written so far. */
  public FileChanges changes() {
    return FileChanges.of(removals.values().stream().map(Removal::changes).toList());
  }

  private FileChanges remove(LiveFile file, long rows, String positions, Rewrites rewrites)
      throws InterruptedException {
    long total = file.file().recordCount();
    if (rows == total) {
      return new FileChanges(List.of(), List.of(), List.of(file), List.of());
    }
    long deleted = rows + file.ownDeletes().stream().mapToLong(DeleteFile::recordCount).sum();
    boolean due =
        deleted >= REWRITE_SHARE * total && file.file().fileSizeInBytes() <= rewrites.bytesMax;
    return due || isCopyOnWrite(scope.table())
        ? rewrite(file, positions)
        : DeleteFileWriter.write(scope, file, positions);
  }

  /** Returns whether the table must not get delete files. */
  public static boolean isCopyOnWrite(Table table) {
    return TableUtil.formatVersion(table) < 2
        || MODE_PROPERTIES.stream()
            .anyMatch(
                name ->
                    RowLevelOperationMode.COPY_ON_WRITE
                        .modeName()
                        .equalsIgnoreCase(table.properties().get(name)));
  }

  private FileChanges rewrite(LiveFile file, String positions) throws InterruptedException {
    TableLayout layout = TableLayout.of(scope.table()).withRowLineage(scope.table());
    String deleted = scope.deletedPositions(file);
    List<DataFile> added =
        scope.read(
            List.of(file),
            layout.schema().columns(),
            (connection, rows) -> {
              String remaining =
                  "SELECT * FROM %s WHERE %s NOT IN (%s UNION ALL %s)"
                      .formatted(rows.withDeletedRows(), FileRows.POSITION, positions, deleted);
              List<WrittenFile> written =
                  DataFileWriter.write(
                      scope.run(),
                      connection,
                      remaining,
                      layout,
                      scope.work().newPath("rewritten"));
              return scope
                  .writer()
                  .publisher()
                  .publish(
                      scope,
                      PartitionSplitter.split(
                          scope.run(),
                          connection,
                          written,
                          layout,
                          scope.work().newPath("partitions")));
            });
    return new FileChanges(added, List.of(), List.of(file), List.of());
  }
}
