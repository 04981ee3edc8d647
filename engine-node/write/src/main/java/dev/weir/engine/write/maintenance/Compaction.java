package dev.weir.engine.write.maintenance;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.CompactionTier;
import dev.weir.engine.analyzer.command.MaintenanceCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.file.DataFileWriter;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.PartitionSplitter;
import dev.weir.engine.write.file.RowPolicyCheck;
import dev.weir.engine.write.file.StoredFiles;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.file.WrittenFile;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.storage.iceberg.FileKeyRange;
import dev.weir.storage.iceberg.KeyRanges;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;

/**
 * Rewrites small data files and files with deletes as large sorted files with disjoint key ranges.
 * Each group of files is one commit that changes no rows, so groups completed before a failure or
 * cancellation stay committed. Rows that are deleted while a group is rewritten are deleted from
 * the new files too, so concurrent writers do not starve the compaction. Thread-safe.
 */
public final class Compaction {
  /** Maximum number of merges of small files in one statement; each partition needs its own. */
  private static final int SMALL_MERGES_MAX = 32;

  private final TableWriter writer;
  private final CatalogProvider catalogs;
  private final TableAccess access;

  public Compaction(TableWriter writer, CatalogProvider catalogs, TableAccess access) {
    this.writer = writer;
    this.catalogs = catalogs;
    this.access = access;
  }

  /**
   * The result of a compaction.
   *
   * @param removed the number of data files removed
   * @param added the number of data files added
   * @param rows the number of rows in the added files
   * @param bytes the total size of the added files
   */
  public record Outcome(int removed, int added, long rows, long bytes) {
    private static final Outcome EMPTY = new Outcome(0, 0, 0, 0);

    private Outcome plus(Outcome other) {
      return new Outcome(
          removed + other.removed, added + other.added, rows + other.rows, bytes + other.bytes);
    }
  }

  /** Compacts a table, or runs the merges that are due in one tier. */
  public Outcome run(MaintenanceCommand.Optimize command, QueryContext context, Progress progress)
      throws InterruptedException {
    Relation relation =
        access.require(command.table(), RelationKind.TABLE, Privilege.INSERT, context);
    RowPolicyCheck.requireUnrestricted(relation);
    Table table = VerifiedCommits.load(catalogs, TableAccess.identifier(relation), context);
    CancellableSqlRunner run = new CancellableSqlRunner(context, progress);
    TableLayout layout = TableLayout.of(table);
    CompactionTier tier = command.tier();
    if (tier != null) {
      return repeat(
          table,
          context,
          run,
          tier == CompactionTier.SMALL ? SMALL_MERGES_MAX : 1,
          files ->
              tasksOf(
                  TieredPlanner.next(tier, KeyRanges.byPartition(table, files), layout.fileBytes()),
                  files));
    }
    // Files that arrive later are left for the next run, so that the loop terminates.
    Set<String> remaining = new HashSet<>();
    files(table).forEach(file -> remaining.add(file.file().location()));
    int count = remaining.size();
    Outcome merged =
        repeat(
            table,
            context,
            run,
            count,
            files -> {
              Set<String> deltas = CompactionPlanner.deltas(table, files);
              List<FileScanTask> candidates =
                  files.stream()
                      .filter(file -> remaining.contains(file.file().location()))
                      .toList();
              List<FileScanTask> group =
                  CompactionPlanner.groups(candidates, deltas, layout).stream()
                      .findFirst()
                      .orElse(List.of());
              group.forEach(file -> remaining.remove(file.file().location()));
              return group;
            });
    return merged.plus(
        repeat(
            table,
            context,
            run,
            count + merged.added(),
            files -> tasksOf(CompactionPlanner.overlapping(table, files), files)));
  }

  /**
   * Rewrites groups of files, each in a commit of its own.
   *
   * @param planner selects the next group from the table's current files; empty to stop
   */
  private Outcome repeat(
      Table table,
      QueryContext context,
      CancellableSqlRunner run,
      int groupsMax,
      UnaryOperator<List<FileScanTask>> planner)
      throws InterruptedException {
    Outcome done = Outcome.EMPTY;
    for (int i = 0; i < groupsMax; i++) {
      List<FileScanTask> group = planner.apply(files(table));
      if (group.isEmpty()) {
        break;
      }
      try (StagedWork work = writer.begin(context)) {
        done = done.plus(rewrite(new WriteScope(writer, table, context, work, run), group));
      } catch (RuntimeException failure) {
        throw CommitFailures.of(failure, "commit to " + table.name());
      }
    }
    return done;
  }

  private static List<FileScanTask> tasksOf(List<FileKeyRange> group, List<FileScanTask> files) {
    Set<String> locations = group.stream().map(FileKeyRange::location).collect(Collectors.toSet());
    return files.stream().filter(file -> locations.contains(file.file().location())).toList();
  }

  static List<FileScanTask> files(Table table) {
    Snapshot current = table.currentSnapshot();
    return current == null ? List.of() : StoredFiles.all(table, current);
  }

  private Outcome rewrite(WriteScope scope, List<FileScanTask> group) throws InterruptedException {
    TableLayout layout = TableLayout.of(scope.table()).withRowLineage(scope.table());
    List<LiveFile> files = group.stream().map(LiveFile::of).toList();
    List<WrittenFile> written =
        scope.read(
            files,
            layout.schema().columns(),
            (connection, rows) -> {
              List<WrittenFile> whole =
                  DataFileWriter.write(
                      scope.run(),
                      connection,
                      "SELECT * FROM " + rows.relation(),
                      layout,
                      scope.work().newPath("compacted"));
              return PartitionSplitter.split(
                  scope.run(), connection, whole, layout, scope.work().newPath("partitions"));
            });
    checkRowCount(group, TableWriter.rowsOf(written));
    return new CompactionCommit(scope, files, writer.publisher().publish(scope, written)).commit()
        ? new Outcome(
            group.size(),
            written.size(),
            TableWriter.rowsOf(written),
            written.stream().mapToLong(WrittenFile::bytes).sum())
        : Outcome.EMPTY;
  }

  /** Safety check that the rewrite neither lost nor added rows. */
  private static void checkRowCount(List<FileScanTask> group, long written) {
    long rows = group.stream().mapToLong(file -> file.file().recordCount()).sum();
    long deletedMax = 0;
    boolean exact = true;
    for (FileScanTask file : group) {
      for (DeleteFile delete : file.deletes()) {
        deletedMax += delete.recordCount();
        exact &= isVector(delete);
      }
    }
    // Require an exact row count only if all deletes are deletion vectors. Other delete files give
    // no exact count: position deletes may list a row twice, and an equality delete may match many
    // rows.
    if (written > rows || (exact && written != rows - deletedMax)) {
      throw new WeirException(
          ErrorCode.CORRUPT_DATA_FILE,
          "the table's data files have "
              + written
              + " live rows, but their manifests record "
              + (rows - deletedMax),
          "Nothing was changed. Check SHOW FILES and restore the data file whose row count "
              + "is wrong.");
    }
  }

  private static boolean isVector(DeleteFile delete) {
    return delete.format() == FileFormat.PUFFIN;
  }
}
