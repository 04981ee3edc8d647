package dev.weir.server.app;

import dev.weir.contracts.files.FileTrees;
import dev.weir.datadir.DataDirectory;
import dev.weir.datadir.backup.Backup;
import dev.weir.datadir.backup.BackupSource;
import dev.weir.datadir.backup.ScratchDirectory;
import dev.weir.datadir.backup.SnapshotWriter;
import dev.weir.meta.MetaNode;
import dev.weir.meta.backup.ExportedState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Writes a point-in-time snapshot of a standalone node while it keeps running; see {@link
 * BackupSource#snapshot}. Stateless.
 */
final class BackupSnapshotWriter {
  private BackupSnapshotWriter() {}

  static void write(StandaloneNode node, OutputStream out) throws IOException {
    DataDirectory folder = node.folder();
    SnapshotWriter snapshot = new SnapshotWriter(out, node.store());
    for (Path file : List.of(folder.versionFile(), folder.tokenFile())) {
      add(folder, file, snapshot);
    }
    addResources(folder, snapshot);
    node.metadata().flush();
    try (ScratchDirectory scratch = ScratchDirectory.create(folder.scratch())) {
      snapshot.addDatabase(node.metadata().database(), scratch);
      snapshot.addStoreSettings();
    }
    MetaNode.CatalogBackup meta = node.metaNode().backUp();
    snapshot.add(Backup.META_STATE, new ByteArrayInputStream(meta.state()));
    snapshot.addCatalogId(ExportedState.parse(new ByteArrayInputStream(meta.state())).catalogId());
    snapshot.finish(meta.keys(), meta.incomplete(), key -> Optional.empty());
  }

  private static void addResources(DataDirectory folder, SnapshotWriter snapshot)
      throws IOException {
    if (!Files.isDirectory(folder.resources())) {
      return;
    }
    for (Path file :
        FileTrees.list(folder.resources()).stream().filter(Files::isRegularFile).toList()) {
      // Skip temporary files, whose names begin with a dot until they are renamed.
      if (!file.getFileName().toString().startsWith(".")) {
        add(folder, file, snapshot);
      }
    }
  }

  private static void add(DataDirectory folder, Path file, SnapshotWriter snapshot)
      throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      snapshot.add(folder.root().relativize(file).toString().replace('\\', '/'), in);
    } catch (NoSuchFileException removed) {
      // The file was deleted after the directory was listed, so leave it out of the backup.
      return;
    }
  }
}
