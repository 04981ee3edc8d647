package dev.weir.engine.load.export;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.ExportCommand;
import dev.weir.engine.load.BucketObjects;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.write.dml.ComposedSql;
import dev.weir.engine.write.dml.QuerySource;
import dev.weir.engine.write.dml.QuerySource.OpenQuery;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.sql.SqlText;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PreconditionFailedException;
import dev.weir.storage.PutCondition;
import dev.weir.storage.StorageFailures;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * Executes {@code COPY … TO} in this process. The result is staged as one file and stored with one
 * conditional put, because Weir could not delete the files of a failed export. Thread-safe.
 */
public record FileExporter(TableWriter writer, SessionOpener sessions) {
  /**
   * Makes the checks that need neither the query nor the bucket, and returns the destination's
   * store.
   *
   * @throws WeirException PERMISSION_DENIED, BAD_REQUEST, RESOURCE_NOT_FOUND
   */
  public ObjectStore authorize(ExportCommand export, QueryContext context) {
    ExportOptions unused = options(export);
    return sessions.buckets().openForExport(context.caller(), export.connection());
  }

  /**
   * Runs the query with the caller's privileges and policies, and creates the file.
   *
   * @throws WeirException ALREADY_EXISTS if the file exists, and as {@link #authorize}
   */
  public WriteResult run(ExportCommand export, QueryContext context, Progress progress)
      throws InterruptedException {
    try (StagedWork work = writer.begin(context)) {
      requireAbsent(authorize(export, context), export);
      Path file = work.newPath("export");
      long rows = stage(export, file, context, progress);
      // The privilege may have been revoked while the query ran.
      ObjectStore store = authorize(export, context);
      ObjectInfo stored = store.putFile(export.key(), file, PutCondition.IF_ABSENT);
      return new WriteResult(rows, 1, stored.size(), 0, null, List.of());
    } catch (PreconditionFailedException exists) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "the file " + export.destination() + " already exists",
          "Weir never replaces a file in a connection: choose another name. If an export was interrupted, the file is its complete result.",
          exists);
    } catch (InterruptedIOException cancelled) {
      throw (InterruptedException) new InterruptedException(export.key()).initCause(cancelled);
    } catch (IOException failure) {
      throw StorageFailures.toWeirException("writing " + export.destination(), failure);
    }
  }

  private static ExportOptions options(ExportCommand export) {
    if (!BucketObjects.isAddressable(export.key())) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          export.destination() + " is not the name of a file",
          "Specify a path such as exports/orders.parquet, without empty, . or .. segments.");
    }
    return ExportOptions.of(export.key(), export.options());
  }

  private static void requireAbsent(ObjectStore store, ExportCommand export) throws IOException {
    if (store.head(export.key()).isPresent()) {
      throw new PreconditionFailedException(export.key(), PutCondition.IF_ABSENT);
    }
  }

  private long stage(ExportCommand export, Path file, QueryContext context, Progress progress)
      throws InterruptedException {
    ExportOptions options = options(export);
    ComposedSql text = queryOf(export);
    QueryContext bound = text.bind(context);
    CancellableSqlRunner run = new CancellableSqlRunner(bound, progress, () -> requireSpace(file));
    OpenQuery query = QuerySource.open(sessions, bound, text, run);
    try (SqlSession session = query.session()) {
      try {
        return run.update(
            session.connection(),
            "COPY (%s) TO %s (%s)"
                .formatted(
                    ExportedColumns.select(query, options.format()),
                    SqlText.string(file.toString()),
                    options.clause()));
      } catch (SQLException failure) {
        // The position would refer to the generated statement.
        WeirException known = session.failure(failure);
        throw new WeirException(
            known.code(), String.valueOf(known.getMessage()), known.hint(), failure);
      }
    }
  }

  /** Applies the limits of an upload, because DuckDB's spill limit does not count this file. */
  private static void requireSpace(Path file) {
    long bytes = file.toFile().length();
    // A file that does not exist yet reports no usable space.
    if (bytes > UploadDirectory.BYTES_MAX
        || (bytes > 0 && file.toFile().getUsableSpace() < UploadDirectory.DISK_RESERVE_BYTES)) {
      throw new WeirException(
          ErrorCode.DISK_FULL,
          "the export stopped at %d bytes: its file may take %d GiB, and must leave %d MiB of the node's disk free"
              .formatted(
                  bytes, UploadDirectory.BYTES_MAX >> 30, UploadDirectory.DISK_RESERVE_BYTES >> 20),
          "No file was created. Compress the file, or export the rows with several statements.");
    }
  }

  private static ComposedSql queryOf(ExportCommand export) {
    if (export.query() != null) {
      return new ComposedSql().add(export.query());
    }
    TableIdentifier table = Objects.requireNonNull(export.table());
    String columns = export.columns().isEmpty() ? "*" : SqlText.names(export.columns());
    String name =
        Stream.concat(Stream.of(table.namespace().levels()), Stream.of(table.name()))
            .map(SqlText::name)
            .collect(Collectors.joining("."));
    return new ComposedSql().add("SELECT " + columns + " FROM " + name);
  }
}
