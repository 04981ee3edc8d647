package dev.weir.datadir.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.FileTrees;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.backup.DatabaseRestore;
import dev.weir.datadir.DataDirectory;
import dev.weir.datadir.DataDirectoryLock;
import dev.weir.datadir.StandaloneObjectStore;
import dev.weir.storage.ObjectKeys;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Restores a backup into a data directory, verifying every file. The {@code VERSION} file is
 * written last, so an interrupted restore is never opened as a data directory. Single-use.
 */
public final class RestoreRun {
  /**
   * The file that marks an unfinished restore, which the next one replaces. It names the backup and
   * the object store once that store was found empty.
   */
  private static final String UNFINISHED = "restoring";

  private static final String VERSION = "VERSION";

  private final BackupReader reader;
  private final DataDirectory folder;
  private final Optional<StorageConfig> bucket;
  private final @Nullable String namespace;
  private final Path marker;

  /**
   * @param bucket the bucket that receives the table files; empty for the data directory
   * @param namespace the namespace to which dashboards, notebooks and reports move; null for none
   */
  public RestoreRun(
      BackupReader reader,
      DataDirectory folder,
      Optional<StorageConfig> bucket,
      @Nullable String namespace) {
    this.reader = reader;
    this.folder = folder;
    this.bucket = bucket;
    this.namespace = namespace;
    this.marker = folder.root().resolve(UNFINISHED);
  }

  /**
   * Restores the backup and returns the warnings for the user. A failure leaves nothing behind.
   *
   * @param progress receives the number of table files and bytes written so far, on any thread
   * @throws WeirException CORRUPT_DATA_FILE if the backup is damaged; DATA_FOLDER_UNUSABLE if the
   *     directory is not empty or the backup is too new; ALREADY_EXISTS if the bucket has tables
   */
  public List<String> run(BiConsumer<Long, Long> progress)
      throws IOException, InterruptedException {
    requireEmpty();
    Files.createDirectories(folder.root());
    folder.makePrivate();
    try (DataDirectoryLock ignored = DataDirectoryLock.acquire(folder)) {
      String interrupted = Files.exists(marker) ? Files.readString(marker) : "";
      DataDirectory.writeAtomically(marker, interrupted, "rw-------");
      // The directory was empty before the first attempt, so no other data is lost.
      FileTrees.deleteExcept(folder.root(), Set.of(folder.root(), marker, folder.lockFile()));
      try (ObjectStore store = StandaloneObjectStore.open(folder, bucket)) {
        return restore(store, interrupted, progress);
      } catch (IOException | RuntimeException failure) {
        // The marker of a killed restore stays, because that restore's files are in the bucket.
        FileTrees.deleteExcept(
            folder.root(), interrupted.isEmpty() ? Set.of() : Set.of(folder.root(), marker));
        throw failure;
      }
    }
  }

  private void requireEmpty() throws IOException {
    if (!Files.exists(folder.root())
        || (Files.exists(marker) && !Files.exists(folder.versionFile()))) {
      return;
    }
    try (Stream<Path> entries = Files.list(folder.root())) {
      if (entries.findAny().isPresent()) {
        throw new WeirException(
            ErrorCode.DATA_FOLDER_UNUSABLE,
            "The directory " + folder.root() + " is not empty.",
            "Specify a new data directory with --data, or move the existing directory first.");
      }
    }
  }

  private List<String> restore(
      ObjectStore store, String interrupted, BiConsumer<Long, Long> progress)
      throws IOException, InterruptedException {
    String attempt = reader.backup().id() + " " + store.locationOf(Backup.TABLES_FOLDER);
    ObjectRestore objects = new ObjectRestore(reader, store);
    objects.requireEmpty(attempt.equals(interrupted));
    List<String> warnings = new ArrayList<>(reader.backup().warnings());
    warnings.addAll(restoreDatabase());
    reader.download(Backup.META_STATE, folder.root().resolve(Backup.META_STATE));
    for (Backup.File file : reader.backup().files()) {
      String path = ObjectKeys.require(file.path()); // rejects path traversal
      if (Stream.of(Backup.OBJECTS, "db/", Backup.META_STATE, VERSION)
          .noneMatch(path::startsWith)) {
        reader.download(path, folder.root().resolve(path));
      }
      if (path.startsWith("resources/Stream.") && path.endsWith(".json")) {
        markPending(folder.root().resolve(path));
      }
    }
    DataDirectory.writeAtomically(marker, attempt, "rw-------");
    try {
      objects.copy(progress);
    } catch (IOException | RuntimeException failure) {
      objects.undo();
      throw failure;
    }
    warnings.addAll(folder.makePrivate());
    folder.writeVersion();
    Files.delete(marker);
    return warnings;
  }

  /** A Stream may not run here as it did in the original, so the first start must wait for it. */
  private static void markPending(Path resource) throws IOException {
    JsonNode stored = JsonMappers.STRICT.readTree(resource.toFile());
    stored.withObject("/document/status").remove("conditions");
    DataDirectory.writeAtomically(resource, stored.toString(), "rw-------");
  }

  private List<String> restoreDatabase() throws IOException {
    try (ScratchDirectory files = ScratchDirectory.create(folder.scratch());
        MetadataDatabase database =
            MetadataDatabase.open(
                DatabaseConfig.onDisk(Files.createDirectories(folder.database())))) {
      DatabaseRestore rows =
          reader.prepareDatabase(
              database, new DatabaseRestore.Placement(namespace, null), files.path());
      rows.load();
      return rows.warnings();
    }
  }
}
