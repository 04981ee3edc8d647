package dev.weir.engine.write.maintenance;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.Catalogs;
import dev.weir.engine.write.CommitFailures;
import dev.weir.engine.write.DataFileWriter;
import dev.weir.engine.write.ManifestWork;
import dev.weir.engine.write.Partitions;
import dev.weir.engine.write.RowCheck;
import dev.weir.engine.write.SqlFailures;
import dev.weir.engine.write.StagedWork;
import dev.weir.engine.write.StatementRun;
import dev.weir.engine.write.StoredFiles;
import dev.weir.engine.write.TableAccess;
import dev.weir.engine.write.TableLayout;
import dev.weir.engine.write.TableWriter;
import dev.weir.engine.write.VerifiedCommits;
import dev.weir.engine.write.WriteEngine;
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
 * Makes large, sorted data files of small ones and of those that other engines have deleted rows
 * of. Each is one commit, which changes no row: what was done before a failure or a cancel stays.
 * Files that somebody changes meanwhile are left to the next time. Thread-safe.
 */
public final class Compaction {
  private final TableWriter writer;
  private final Catalogs catalogs;
  private final TableAccess access;

  public Compaction(TableWriter writer, Catalogs catalogs, TableAccess access) {
    this.writer = writer;
    this.catalogs = catalogs;
    this.access = access;
  }

  /**
   * What was done.
   *
   * @param removed data files that went
   * @param added data files that came for them
   * @param rows in those
   * @param bytes of those
   */
  public record Outcome(int removed, int added, long rows, long bytes) {
    private static final Outcome NOTHING = new Outcome(0, 0, 0, 0);

    private Outcome plus(Outcome other) {
      return new Outcome(
          removed + other.removed, added + other.added, rows + other.rows, bytes + other.bytes);
    }
  }

  public Outcome run(TableIdentifier asked, QueryContext context, Progress progress)
      throws InterruptedException {
    Relation relation = access.require(asked, RelationKind.TABLE, Privilege.INSERT, context);
    RowCheck.requireWhole(relation);
    TableIdentifier name = TableAccess.identifier(relation);
    Table table = VerifiedCommits.load(catalogs, name, context);
    StatementRun run = new StatementRun(context, progress);
    Outcome done = Outcome.NOTHING;
    // What was tried or made is not looked at again, so that this comes to an end.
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
    List<FileScanTask> left =
        StoredFiles.all(table, base).stream()
            .filter(file -> !seen.contains(file.file().location()))
            .toList();
    return SmallFiles.groups(left, TableLayout.of(table)).stream().findFirst();
  }

  private Outcome rewrite(
      StatementRun run,
      Table table,
      Snapshot base,
      List<FileScanTask> group,
      QueryContext context,
      Set<String> seen)
      throws InterruptedException {
    TableLayout layout = TableLayout.of(table).withHistory(table);
    try (StagedWork work = writer.begin(context);
        WriteEngine.Lent lent = writer.engine().lend()) {
      String rows =
          StoredFiles.relation(
              table, writer.stored().fetch(table, group, work), layout.schema().columns(), false);
      DuckDBConnection connection = lent.connection();
      List<WrittenFile> whole =
          DataFileWriter.write(
              run, connection, "SELECT * FROM " + rows, layout, work.newPath("compacted"));
      List<WrittenFile> written =
          Partitions.split(run, connection, whole, layout, work.newPath("partitions"));
      requireAll(group, TableWriter.rowsOf(written));
      List<DataFile> added = writer.publisher().publish(table, written, context.queryId(), work);
      added.forEach(file -> seen.add(file.location()));
      return commit(table, base, group, added, work)
          ? new Outcome(
              group.size(),
              added.size(),
              TableWriter.rowsOf(written),
              written.stream().mapToLong(WrittenFile::bytes).sum())
          : Outcome.NOTHING;
    } catch (SQLException failure) {
      throw SqlFailures.of(failure, writer.config().stagingFolder());
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
  }

  /** Whatever goes wrong, no row may be lost by it. */
  private static void requireAll(List<FileScanTask> group, long written) {
    long rows = group.stream().mapToLong(file -> file.file().recordCount()).sum();
    long deletedMax = 0;
    boolean exact = true;
    for (FileScanTask file : group) {
      for (DeleteFile delete : file.deletes()) {
        deletedMax += delete.recordCount();
        exact &= isVector(delete);
      }
    }
    // Files of positions may name a row twice, and one value may delete many.
    if (written > rows || (exact && written != rows - deletedMax)) {
      throw new WeirException(
          ErrorCode.CORRUPT_DATA_FILE,
          "data files of the table have "
              + written
              + " rows that are not deleted, and their"
              + " manifests say "
              + (rows - deletedMax),
          "Nothing was changed. Look at SHOW FILES, and restore the file that is not whole.");
    }
  }

  private static boolean isVector(DeleteFile delete) {
    return delete.format() == FileFormat.PUFFIN;
  }

  /** False when somebody has changed the files meanwhile, or deleted rows of them. */
  private boolean commit(
      Table table, Snapshot base, List<FileScanTask> group, List<DataFile> added, StagedWork work) {
    try {
      writer.committing(
          added,
          work,
          () -> {
            RewriteFiles rewrite =
                table
                    .newRewrite()
                    .scanManifestsWith(ManifestWork.of(table))
                    .validateFromSnapshot(base.snapshotId());
            for (FileScanTask file : group) {
              rewrite.deleteFile(file.file());
            }
            StoredFiles.outlived(table, base, group).forEach(rewrite::deleteFile);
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
