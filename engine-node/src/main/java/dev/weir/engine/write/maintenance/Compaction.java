package dev.weir.engine.write.maintenance;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.CancellableSqlRunner;
import dev.weir.engine.write.CatalogProvider;
import dev.weir.engine.write.CommitFailures;
import dev.weir.engine.write.DataFileWriter;
import dev.weir.engine.write.ManifestExecutors;
import dev.weir.engine.write.PartitionSplitter;
import dev.weir.engine.write.RowPolicyCheck;
import dev.weir.engine.write.SqlFailures;
import dev.weir.engine.write.StagedWork;
import dev.weir.engine.write.StoredFiles;
import dev.weir.engine.write.TableAccess;
import dev.weir.engine.write.TableLayout;
import dev.weir.engine.write.TableWriter;
import dev.weir.engine.write.VerifiedCommits;
import dev.weir.engine.write.WriteEnginePool;
import dev.weir.engine.write.WrittenFile;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.RewriteFiles;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.duckdb.DuckDBConnection;

/**
 * Rewrites small data files, and files with deletes written by other engines, as large sorted
 * files. Each group of files is one commit that changes no rows, so groups completed before a
 * failure or cancellation stay committed. Files that are modified concurrently are left for the
 * next run. Thread-safe.
 */
public final class Compaction {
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

  public Outcome run(TableIdentifier requested, QueryContext context, Progress progress)
      throws InterruptedException {
    Relation relation = access.require(requested, RelationKind.TABLE, Privilege.INSERT, context);
    RowPolicyCheck.requireUnrestricted(relation);
    TableIdentifier name = TableAccess.identifier(relation);
    Table table = VerifiedCommits.load(catalogs, name, context);
    CancellableSqlRunner run = new CancellableSqlRunner(context, progress);
    Outcome done = Outcome.EMPTY;
    // Skip files that were already attempted or written, so that the loop terminates.
    Set<String> seen = new HashSet<>();
    while (true) {
      Snapshot base = table.currentSnapshot();
      Optional<List<FileScanTask>> group =
          base == null ? Optional.empty() : next(table, base, seen);
      if (group.isEmpty()) {
        return done;
      }
      group.get().forEach(file -> seen.add(file.file().location()));
      done = done.plus(rewrite(run, table, base, group.get(), context, seen));
      table.refresh();
    }
  }

  private static Optional<List<FileScanTask>> next(Table table, Snapshot base, Set<String> seen) {
    List<FileScanTask> remaining =
        StoredFiles.all(table, base).stream()
            .filter(file -> !seen.contains(file.file().location()))
            .toList();
    return CompactionPlanner.groups(remaining, TableLayout.of(table)).stream().findFirst();
  }

  private Outcome rewrite(
      CancellableSqlRunner run,
      Table table,
      Snapshot base,
      List<FileScanTask> group,
      QueryContext context,
      Set<String> seen)
      throws InterruptedException {
    TableLayout layout = TableLayout.of(table).withRowLineage(table);
    try (StagedWork work = writer.begin(context);
        WriteEnginePool.Lease lease = writer.engine().lease()) {
      String rows =
          StoredFiles.relation(
              table, writer.stored().fetch(table, group, work), layout.schema().columns(), false);
      DuckDBConnection connection = lease.connection();
      List<WrittenFile> whole =
          DataFileWriter.write(
              run, connection, "SELECT * FROM " + rows, layout, work.newPath("compacted"));
      List<WrittenFile> written =
          PartitionSplitter.split(run, connection, whole, layout, work.newPath("partitions"));
      checkRowCount(group, TableWriter.rowsOf(written));
      List<DataFile> added = writer.publisher().publish(table, written, context.queryId(), work);
      added.forEach(file -> seen.add(file.location()));
      return commit(table, base, group, added, work)
          ? new Outcome(
              group.size(),
              added.size(),
              TableWriter.rowsOf(written),
              written.stream().mapToLong(WrittenFile::bytes).sum())
          : Outcome.EMPTY;
    } catch (SQLException failure) {
      throw SqlFailures.of(failure, writer.config().stagingFolder());
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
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

  /**
   * Commits the rewrite. Returns false if a concurrent commit changed the files or deleted rows
   * from them.
   */
  private boolean commit(
      Table table, Snapshot base, List<FileScanTask> group, List<DataFile> added, StagedWork work) {
    try {
      writer.commitOrWithdraw(
          added,
          work,
          () -> {
            RewriteFiles rewrite =
                table
                    .newRewrite()
                    .scanManifestsWith(ManifestExecutors.of(table))
                    .validateFromSnapshot(base.snapshotId());
            for (FileScanTask file : group) {
              rewrite.deleteFile(file.file());
            }
            StoredFiles.obsoleteDeletes(table, base, group).forEach(rewrite::deleteFile);
            added.forEach(rewrite::addFile);
            rewrite.commit();
          });
      return true;
    } catch (RuntimeException failure) {
      if (CommitFailures.isConflict(failure)) {
        return false;
      }
      throw CommitFailures.of(failure, "commit to " + table.name());
    }
  }
}
