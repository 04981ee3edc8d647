package dev.weir.datadir.backup;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.datadir.DataDirectory;
import dev.weir.storage.ObjectKeys;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PreconditionFailedException;
import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Restores a backup into a data directory, verifying every file. The {@code VERSION} file is
 * written last, so an interrupted restore is never opened as a data directory. Single-use.
 */
public final class RestoreRun {
  private static final String VERSION = "VERSION";

  private final BackupLocation location;
  private final Backup backup;
  private final DataDirectory folder;
  private final ObjectStore objects;
  private final List<String> written = new ArrayList<>();

  /**
   * @param folder an empty data directory
   * @param objects the store that receives the table files
   */
  public RestoreRun(
      BackupLocation location, Backup backup, DataDirectory folder, ObjectStore objects) {
    this.location = location;
    this.backup = backup;
    this.folder = folder;
    this.objects = objects;
  }

  /**
   * Restores the backup.
   *
   * @param progress receives the number of files and bytes written so far
   * @throws WeirException CORRUPT_DATA_FILE if the backup is damaged; the table files already
   *     written are deleted
   */
  public void run(BiConsumer<Long, Long> progress) throws IOException {
    long bytes = 0;
    long files = 0;
    Backup.File last = null;
    try {
      for (Backup.File file : backup.files()) {
        if (file.path().equals(VERSION)) {
          last = file;
        } else {
          restore(file);
        }
        bytes += file.size();
        progress.accept(++files, bytes);
      }
      if (last == null) {
        throw new WeirException(
            ErrorCode.CORRUPT_DATA_FILE,
            "The backup is damaged: its manifest does not list the file " + VERSION + ".",
            "Use another backup. List them with ./weir backup --list.");
      }
      restore(last);
    } catch (IOException | RuntimeException failure) {
      objects.delete(written);
      throw failure;
    }
  }

  private void restore(Backup.File file) throws IOException {
    String path = ObjectKeys.require(file.path()); // rejects path traversal
    try (InputStream in = location.store().open(file.key(), 0)) {
      if (path.startsWith(BackupRun.OBJECTS)) {
        restoreObject(file, in);
        return;
      }
      Path target = folder.root().resolve(path);
      Files.createDirectories(target.getParent());
      try (OutputStream out = Files.newOutputStream(target)) {
        CheckedCopy.copy(in, out, file);
      }
    } catch (NoSuchFileException missing) {
      throw new WeirException(
          ErrorCode.CORRUPT_DATA_FILE,
          "The backup is damaged: " + file.path() + " is missing.",
          "List the damaged files with ./weir backup --check. Another backup may "
              + "contain the file.",
          missing);
    }
  }

  private void restoreObject(Backup.File file, InputStream in) throws IOException {
    String key = file.path().substring(BackupRun.OBJECTS.length());
    try (ObjectStore.Upload upload = objects.create(key, PutCondition.IF_ABSENT)) {
      try {
        CheckedCopy.copy(in, upload, file);
      } catch (IOException | RuntimeException failure) {
        upload.abort();
        throw failure;
      }
      upload.close();
      written.add(key);
    } catch (PreconditionFailedException taken) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          objects + " already contains tables.",
          "Set WEIR_STORAGE_PREFIX to restore the tables under another prefix.",
          taken);
    }
    // Preserve the modification time, because the next backup uses it to recognize files that are
    // already backed up.
    Optional<Path> local = objects.localPath(key);
    if (local.isPresent()) {
      Files.setLastModifiedTime(local.get(), FileTime.fromMillis(file.modifiedEpochMillis()));
    }
  }
}
