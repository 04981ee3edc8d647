package dev.weir.datadir.backup;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.backup.BackupResult;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.datadir.backup.BackupSource.NamedFile;
import dev.weir.datadir.backup.CheckedCopy.Copied;
import dev.weir.storage.ObjectKeys;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Creates a backup while the source continues to accept writes, then applies retention. Table files
 * are immutable, so each is copied once and shared with later backups. If a file is deleted between
 * listing and copying, the run takes a new snapshot, most of whose files are already copied.
 * Single-use.
 */
public final class BackupRun {
  private static final int SNAPSHOTS_MAX = 10;
  private static final long CHECKPOINT_INTERVAL_BYTES = 1L << 30;

  private final ObjectMapper json = JsonMappers.STRICT;
  private final BackupSource source;
  private final BackupLocation location;
  private final BackupRequest request;
  private final BiConsumer<Long, Long> progress;
  private final Map<String, Backup.File> storedFiles = new ConcurrentHashMap<>();
  private final AtomicLong filesCopied = new AtomicLong();
  private final AtomicLong bytesCopied = new AtomicLong();
  private final AtomicLong bytesCheckpointed = new AtomicLong();
  private boolean sourceEncrypted;
  private @Nullable String catalogId;

  /**
   * @param progress receives the number of files and bytes copied so far, on any thread
   */
  public BackupRun(
      BackupSource source,
      BackupLocation location,
      BackupRequest request,
      BiConsumer<Long, Long> progress) {
    this.source = source;
    this.location = location;
    this.request = request;
    this.progress = progress;
  }

  /**
   * The content of a source's snapshot.
   *
   * @param files the files that were copied from the snapshot itself
   * @param incomplete the locations of tables whose files outside that location are not listed
   */
  private record Snapshot(
      List<Backup.File> files, List<NamedFile> tables, List<String> incomplete) {}

  /**
   * Creates the backup. After a failure, the next run reuses the files already copied. If tables
   * lack files, the rest is stored, no backup is deleted, and the result has an error.
   *
   * @throws WeirException ALREADY_EXISTS if the location is locked, UNAVAILABLE, DISK_FULL, or an
   *     error from the source
   */
  public BackupResult run() throws IOException, InterruptedException {
    try (BackupLocationLock lock = BackupLocationLock.acquire(location, request.owner())) {
      storedFiles.putAll(location.storedFiles(request.source()));
      try {
        return copyUntilConsistent(lock);
      } catch (IOException | RuntimeException | InterruptedException failure) {
        try {
          location.saveUnfinished(storedFiles.values());
        } catch (IOException saveFailure) {
          failure.addSuppressed(saveFailure);
        }
        throw failure;
      }
    }
  }

  private BackupResult copyUntilConsistent(BackupLocationLock lock)
      throws IOException, InterruptedException {
    Set<String> missing = Set.of();
    for (int snapshots = 0; snapshots < SNAPSHOTS_MAX; snapshots++) {
      String id = newId();
      Snapshot snapshot = copySnapshot(id);
      Set<String> notFound = copyTables(snapshot.tables());
      // If the same files are missing in two consecutive attempts, they are permanently lost, not
      // just deleted by a concurrent write.
      if (notFound.isEmpty() || notFound.equals(missing)) {
        Backup backup = manifest(id, snapshot, notFound);
        lock.requireHeld();
        location.save(backup);
        return finish(backup, notFound);
      }
      missing = notFound;
    }
    throw new WeirException(
        ErrorCode.UNAVAILABLE,
        "Tables are being rewritten faster than their files can be copied.",
        "Run the backup again. It reuses the files that were already copied.");
  }

  private Backup manifest(String id, Snapshot snapshot, Set<String> missing) {
    List<Backup.File> files = new ArrayList<>(snapshot.files());
    snapshot.tables().stream()
        .filter(table -> !missing.contains(table.key()))
        .forEach(table -> files.add(storedFiles.get(Backup.OBJECTS + table.key())));
    List<String> warnings = new ArrayList<>();
    missing.forEach(key -> warnings.add("A table is damaged because this file is missing: " + key));
    for (String table : snapshot.incomplete()) {
      warnings.add(
          "The table at "
              + table
              + " references files outside of its location. Those files were not copied with the"
              + " table.");
    }
    if (files.stream().noneMatch(file -> file.path().equals(Backup.DATABASE_DUMP))) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The server does not support this backup format.",
          "Use the CLI of the server's release.");
    }
    return new Backup(Backup.FORMAT, id, files, request.source(), catalogId, warnings);
  }

  private BackupResult finish(Backup backup, Set<String> missing) throws IOException {
    BackupRetention.Outcome retention =
        BackupRetention.apply(
            location,
            backup,
            missing.isEmpty()
                ? request
                : new BackupRequest(request.owner(), request.source(), null, null),
            Instant.now());
    List<String> warnings = new ArrayList<>(retention.warnings());
    if (sourceEncrypted && location.store().encryption().isEmpty()) {
      warnings.add(
          "The tables use server-side encryption, but none is configured for the backup location.");
    }
    warnings.addAll(backup.warnings());
    return new BackupResult(
        backup.id(),
        backup.files().size(),
        backup.bytes(),
        filesCopied.get(),
        bytesCopied.get(),
        retention.retained(),
        warnings,
        missing.isEmpty()
            ? null
            : new BackupResult.Failure(
                ErrorCode.CORRUPT_DATA_FILE.name(),
                "Backup %s lacks table files (%s) that are missing from the object store, such as %s."
                    .formatted(backup.id(), missing.size(), missing.iterator().next()),
                "Recover the files from an earlier backup, or drop the damaged tables. No backup is"
                    + " deleted until then."));
  }

  /** Returns an ID that sorts after all others, even if this machine's clock is behind. */
  private String newId() throws IOException {
    String id = Backup.ID.format(Instant.now());
    List<String> ids = location.ids();
    return ids.isEmpty() || id.compareTo(ids.getLast()) > 0
        ? id
        : Backup.ID.format(Backup.ID.parse(ids.getLast(), Instant::from).plusSeconds(1));
  }

  private Snapshot copySnapshot(String id) throws IOException {
    List<Backup.File> files = new ArrayList<>();
    List<String> incomplete = List.of();
    try (ZipInputStream snapshot = new ZipInputStream(source.snapshot())) {
      for (ZipEntry entry = snapshot.getNextEntry();
          entry != null;
          entry = snapshot.getNextEntry()) {
        if (entry.getName().equals(BackupSource.TABLES)) {
          try (MappingIterator<NamedFile> lines =
              json.readerFor(NamedFile.class)
                  .without(JsonParser.Feature.AUTO_CLOSE_SOURCE)
                  .readValues(snapshot)) {
            return new Snapshot(files, lines.readAll(), incomplete);
          }
        } else if (entry.getName().equals(BackupSource.INCOMPLETE)) {
          incomplete = List.of(json.readValue(snapshot.readAllBytes(), String[].class));
        } else if (entry.getName().equals(BackupSource.CATALOG_ID)) {
          catalogId = new String(snapshot.readAllBytes(), StandardCharsets.UTF_8);
        } else if (entry.getName().equals(BackupSource.ENCRYPTED)) {
          sourceEncrypted = true;
        } else {
          String key = keyOf(entry.getName(), id);
          files.add(copy(entry.getName(), key, System.currentTimeMillis(), snapshot));
        }
      }
    }
    throw new WeirException(
        ErrorCode.UNAVAILABLE,
        "The server's snapshot ended before the list of table files.",
        "See the server's log for the cause, then run the backup again.");
  }

  /** Copies the table files and returns the keys of those that no longer exist. */
  private Set<String> copyTables(List<NamedFile> tables) throws InterruptedException {
    Set<String> notFound = new ConcurrentSkipListSet<>();
    ParallelCopies.run(
        tables,
        NamedFile::size,
        table -> {
          try {
            copyTable(table);
          } catch (NoSuchFileException deleted) {
            notFound.add(table.key());
          }
        });
    return notFound;
  }

  private void copyTable(NamedFile table) throws IOException {
    String path = Backup.OBJECTS + table.key();
    long modified = table.modifiedEpochMillis();
    Backup.File before = storedFiles.get(path);
    if (before != null && hasContent(table, before)) {
      storedFiles.put(
          path, new Backup.File(path, before.key(), before.size(), modified, before.sha256()));
      return;
    }
    String version = Long.toHexString(table.size()) + "-" + Long.toHexString(modified);
    try (InputStream in = source.open(table.key())) {
      Backup.File copied = copy(path, keyOf(path, version), modified, in);
      if (copied.size() != table.size()) {
        throw new IOException(table.key() + " was truncated during the transfer");
      }
      storedFiles.put(path, copied);
      maybeCheckpoint();
    }
  }

  /** Retention deletes a file that is not listed under exactly the key in its manifest. */
  private static String keyOf(String path, String version) {
    return ObjectKeys.escapeDirectories(
        ObjectKeys.require(BackupLocation.FILES + path + "/" + version));
  }

  /** A restore into a bucket changes the modification time, so the hash decides in that case. */
  private boolean hasContent(NamedFile table, Backup.File stored) throws IOException {
    if (stored.size() != table.size()) {
      return false;
    }
    if (stored.modifiedEpochMillis() == table.modifiedEpochMillis()) {
      return true;
    }
    try (InputStream in = source.open(table.key())) {
      return CheckedCopy.copy(in, OutputStream.nullOutputStream()).sha256().equals(stored.sha256());
    }
  }

  private Backup.File copy(String path, String key, long modified, InputStream in)
      throws IOException {
    try (ObjectStore.Upload upload = location.store().create(key, PutCondition.NONE)) {
      Copied copied;
      try {
        copied = CheckedCopy.copy(in, upload);
      } catch (IOException | RuntimeException failure) {
        upload.abort();
        throw failure;
      }
      upload.close();
      progress.accept(filesCopied.incrementAndGet(), bytesCopied.addAndGet(copied.size()));
      return new Backup.File(path, key, copied.size(), modified, copied.sha256());
    }
  }

  /**
   * Saves a checkpoint periodically, so that little has to be copied again even after a power
   * failure.
   */
  private void maybeCheckpoint() throws IOException {
    long checkpointed = bytesCheckpointed.get();
    long copied = bytesCopied.get();
    if (copied - checkpointed > CHECKPOINT_INTERVAL_BYTES
        && bytesCheckpointed.compareAndSet(checkpointed, copied)) {
      location.saveUnfinished(storedFiles.values());
    }
  }
}
