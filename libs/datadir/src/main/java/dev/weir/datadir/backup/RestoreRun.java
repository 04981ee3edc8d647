package dev.weir.datadir.backup;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.datadir.DataFolder;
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
 * Makes a data folder of a backup. Every byte is checked on the way. The file that says that the
 * folder is one of Weir's comes last, so that what was cut off is never opened. Used once.
 */
public final class RestoreRun {
  private static final String VERSION = "VERSION";

  private final BackupPlace place;
  private final Backup backup;
  private final DataFolder folder;
  private final ObjectStore objects;
  private final List<String> written = new ArrayList<>();

  /**
   * @param folder an empty one
   * @param objects where its tables go
   */
  public RestoreRun(BackupPlace place, Backup backup, DataFolder folder, ObjectStore objects) {
    this.place = place;
    this.backup = backup;
    this.folder = folder;
    this.objects = objects;
  }

  /**
   * Restores it.
   *
   * @param progress is told how many files and bytes have been written
   * @throws WeirException CORRUPT_DATA_FILE when the backup is damaged; nothing of it stays in the
   *     store of the tables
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
            "The backup is damaged: it lists no file " + VERSION + ".",
            "Use another backup; ./weir backup --list names them.");
      }
      restore(last);
    } catch (IOException | RuntimeException failure) {
      objects.delete(written);
      throw failure;
    }
  }

  private void restore(Backup.File file) throws IOException {
    String path = ObjectKeys.require(file.path()); // no way out of the folder
    try (InputStream in = place.store().open(file.key(), 0)) {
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
          "./weir backup --check lists what is damaged. Another backup may have the file.",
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
          objects + " has tables already.",
          "Give the tables another prefix, with WEIR_STORAGE_PREFIX.",
          taken);
    }
    // By its time the next backup knows that it has this file.
    Optional<Path> local = objects.localPath(key);
    if (local.isPresent()) {
      Files.setLastModifiedTime(local.get(), FileTime.fromMillis(file.modifiedEpochMillis()));
    }
  }
}
