package dev.weir.engine.command.write;

import dev.weir.contracts.config.WriteConfig;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.upload.FileOption;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.resolve.BucketConnections;
import dev.weir.engine.load.BucketObjects;
import dev.weir.engine.load.CopyFiles;
import dev.weir.engine.load.LoadOptions;
import dev.weir.engine.load.TableLoader;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.storage.ObjectStore;

/** Executes COPY in this process. Thread-safe. */
record CopyExecutor(
    TableLoader loader,
    UploadDirectory uploads,
    ObjectStore store,
    BucketConnections connections,
    WriteConfig config) {
  WriteResult run(DataCommand.Copy copy, QueryContext context, Progress progress)
      throws InterruptedException {
    LoadOptions options = LoadOptions.of(copy.options(), copy.columns(), toolOf(copy, context));
    BucketObjects bucket = new BucketObjects(store, connections, uploads, context);
    try (CopyFiles files = new CopyFiles(uploads, bucket, config.importFolders())) {
      return loader.load(
          context, copy.table(), files.open(copy.files(), context), options, progress);
    }
  }

  /**
   * Returns the client (SQL, CLI or REST) whose option syntax error messages should use. For an
   * upload this is not SQL, because Weir generated the COPY statement.
   */
  private static FileOption.Tool toolOf(DataCommand.Copy copy, QueryContext context) {
    if (!copy.files().getFirst().startsWith(UploadDirectory.REFERENCE_PREFIX)) {
      return FileOption.Tool.SQL;
    }
    return context.origin().kind() == Origin.Kind.CLI
        ? FileOption.Tool.COMMAND
        : FileOption.Tool.REST;
  }
}
