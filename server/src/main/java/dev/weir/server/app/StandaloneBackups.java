package dev.weir.server.app;

import dev.weir.contracts.backup.BackupResult;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.datadir.backup.BackupLocation;
import dev.weir.datadir.backup.BackupRequest;
import dev.weir.datadir.backup.BackupRun;
import dev.weir.datadir.backup.BackupSource;
import dev.weir.datadir.backup.ScratchDirectory;
import dev.weir.server.backup.BackupFailures;
import dev.weir.storage.config.ObjectStores;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Takes backups of a standalone node within its own process. Thread-safe. */
public final class StandaloneBackups {
  private final StandaloneNode node;

  public StandaloneBackups(StandaloneNode node) {
    this.node = node;
  }

  /** Takes a backup and applies retention. Blocks, and reports a failure in the result. */
  public BackupResult run(StorageConfig location, BackupRequest request) {
    return BackupFailures.resultOf(
        "the backup",
        () -> {
          try (BackupLocation backups =
                  new BackupLocation(ObjectStores.open(location, "spec.destination.s3.region"));
              ScratchDirectory scratch = ScratchDirectory.create(node.folder().scratch())) {
            backups.requireOutsideTables(node.store());
            Source source = new Source(node, scratch.path().resolve("snapshot.zip"));
            return new BackupRun(source, backups, request, (files, bytes) -> {}).run();
          }
        });
  }

  private record Source(StandaloneNode node, Path zip) implements BackupSource {
    @Override
    public InputStream snapshot() throws IOException {
      try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(zip))) {
        BackupSnapshotWriter.write(node, out);
      }
      return new BufferedInputStream(Files.newInputStream(zip));
    }

    @Override
    public InputStream open(String key) throws IOException {
      return node.store().open(key, 0);
    }
  }
}
