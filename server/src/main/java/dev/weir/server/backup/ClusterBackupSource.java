package dev.weir.server.backup;

import com.google.protobuf.ByteString;
import dev.weir.datadir.backup.Backup;
import dev.weir.datadir.backup.BackupSource;
import dev.weir.datadir.backup.ScratchDirectory;
import dev.weir.datadir.backup.SnapshotWriter;
import dev.weir.meta.backup.ExportedState;
import dev.weir.meta.catalog.MetadataCopies;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** A {@link BackupSource} that reads the stores of a running cluster. */
public final class ClusterBackupSource implements BackupSource {
  private static final int EXPORTS_MAX = 20;

  private final ClusterStores stores;
  private final ScratchDirectory scratch;
  private final MetadataCopies metadata;

  /**
   * @param scratch holds the dump and the tables' current metadata files; the caller closes it
   */
  public ClusterBackupSource(ClusterStores stores, ScratchDirectory scratch) {
    this.stores = stores;
    this.scratch = scratch;
    this.metadata = new MetadataCopies(stores.objects(), Backup.TABLES_FOLDER, scratch.path());
  }

  @Override
  public InputStream snapshot() throws IOException {
    Path zip = scratch.path().resolve("snapshot.zip");
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(zip))) {
      SnapshotWriter snapshot = new SnapshotWriter(out, stores.objects());
      snapshot.addDatabase(stores.database(), scratch);
      snapshot.addStoreSettings();
      ExportedState state = exportCatalog();
      snapshot.add(Backup.META_STATE, ByteString.copyFrom(state.toChunks()).newInput());
      snapshot.addCatalogId(state.catalogId());
      Set<String> incomplete = new ConcurrentSkipListSet<>();
      List<String> keys =
          metadata.listReferencedKeys(state.relations(), state.backlogs(), incomplete::add);
      snapshot.finish(keys, incomplete, key -> metadata.find(key).map(MetadataCopies.Copy::object));
    }
    return new BufferedInputStream(Files.newInputStream(zip));
  }

  /**
   * Exports the catalog until its metadata files are copied before commits delete them. Each
   * repetition is faster, because it copies only the files of tables that have changed since.
   */
  private ExportedState exportCatalog() {
    Set<String> missing = Set.of();
    for (int exports = 1; ; exports++) {
      ExportedState state = stores.meta().export();
      Set<String> notFound = metadata.copy(state.relations());
      if (missing.containsAll(notFound) || exports == EXPORTS_MAX) {
        return state;
      }
      missing = notFound;
    }
  }

  @Override
  public InputStream open(String key) throws IOException {
    Optional<MetadataCopies.Copy> copy = metadata.find(key);
    return copy.isPresent()
        ? Files.newInputStream(copy.get().file())
        : stores.objects().open(key, 0);
  }
}
