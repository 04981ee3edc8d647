package dev.weir.datadir.backup;

import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.datadir.backup.BackupSource.NamedFile;
import dev.weir.datadir.backup.CheckedCopy.Copied;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.StorageFailures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Creates a backup while the source continues to accept writes. Table files are immutable, so each
 * is copied once and shared with later backups. If a file is deleted between listing and copying,
 * the run takes a new snapshot, most of whose files are already copied. Single-use.
 */
public final class BackupRun {
  /** The subdirectory of the data directory that holds table files; see {@code DataDirectory}. */
  static final String OBJECTS = "objects/";

  private static final DateTimeFormatter ID =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
  private static final int SNAPSHOTS_MAX = 10;
  private static final int COPY_CONCURRENCY = 4;
  private static final long CHECKPOINT_INTERVAL_BYTES = 1L << 30;

  private final ObjectMapper json = JsonMappers.STRICT;
  private final BackupSource source;
  private final BackupLocation location;
  private final BiConsumer<Long, Long> progress;
  private final Map<String, Backup.File> storedFiles = new ConcurrentHashMap<>();
  private final AtomicLong filesCopied = new AtomicLong();
  private final AtomicLong bytesCopied = new AtomicLong();
  private final AtomicLong bytesCheckpointed = new AtomicLong();
  private List<String> incomplete = List.of();

  /**
   * @param progress receives the number of files and bytes copied so far
   */
  public BackupRun(BackupSource source, BackupLocation location, BiConsumer<Long, Long> progress) {
    this.source = source;
    this.location = location;
    this.progress = progress;
  }

  /**
   * The result of a backup run.
   *
   * @param filesCopied the number of files that no earlier backup contained
   * @param missing the files that tables reference but the store lacks; these tables were already
   *     damaged
   * @param incomplete the locations of tables whose files outside that location were not copied
   */
  public record Result(
      Backup backup,
      long filesCopied,
      long bytesCopied,
      Set<String> missing,
      List<String> incomplete) {}

  /**
   * Creates the backup. After a failure, the next run reuses the files already copied.
   *
   * @throws WeirException UNAVAILABLE, DISK_FULL, or an error from the source
   */
  public Result run() throws IOException, InterruptedException {
    storedFiles.putAll(location.storedFiles());
    try {
      Set<String> missing = Set.of();
      for (int snapshots = 1; ; snapshots++) {
        String id = newId();
        List<Backup.File> files = new ArrayList<>();
        List<NamedFile> tables = copySnapshot(id, files);
        Set<String> notFound = copyTables(tables, files);
        // If the same files are missing in two consecutive attempts, they are permanently lost, not
        // just deleted by a concurrent write.
        if (notFound.equals(missing)) {
          Backup backup = new Backup(Backup.FORMAT, id, files);
          location.save(backup);
          return new Result(backup, filesCopied.get(), bytesCopied.get(), notFound, incomplete);
        }
        if (snapshots == SNAPSHOTS_MAX) {
          throw new WeirException(
              ErrorCode.UNAVAILABLE,
              "Tables are being rewritten faster than their files can be copied.",
              "Run the backup again. It reuses the files that were already copied.");
        }
        missing = notFound;
      }
    } catch (IOException | RuntimeException | InterruptedException failure) {
      try {
        location.saveUnfinished(storedFiles.values());
      } catch (IOException saveFailure) {
        failure.addSuppressed(saveFailure);
      }
      throw failure;
    }
  }

  private String newId() throws IOException {
    Instant now = Instant.now();
    while (location.ids().contains(ID.format(now))) {
      now = now.plusSeconds(1);
    }
    return ID.format(now);
  }

  private List<NamedFile> copySnapshot(String id, List<Backup.File> files) throws IOException {
    List<NamedFile> tables = List.of();
    incomplete = List.of();
    try (ZipInputStream snapshot = new ZipInputStream(source.snapshot())) {
      for (ZipEntry entry = snapshot.getNextEntry();
          entry != null;
          entry = snapshot.getNextEntry()) {
        if (entry.getName().equals(BackupSource.TABLES)) {
          try (MappingIterator<NamedFile> lines =
              json.readerFor(NamedFile.class)
                  .without(com.fasterxml.jackson.core.JsonParser.Feature.AUTO_CLOSE_SOURCE)
                  .readValues(snapshot)) {
            tables = lines.readAll();
          }
        } else if (entry.getName().equals(BackupSource.INCOMPLETE)) {
          incomplete = List.of(json.readValue(snapshot.readAllBytes(), String[].class));
        } else {
          String key = BackupLocation.FILES + entry.getName() + "/" + id;
          files.add(copy(entry.getName(), key, System.currentTimeMillis(), snapshot));
        }
      }
    }
    return tables;
  }

  /** Copies the table files and returns the keys of those that no longer exist. */
  private Set<String> copyTables(List<NamedFile> tables, List<Backup.File> files)
      throws IOException, InterruptedException {
    Set<String> notFound = new TreeSet<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(COPY_CONCURRENCY)) {
      List<Future<Backup.File>> copies = new ArrayList<>();
      tables.forEach(table -> copies.add(threads.submit(() -> copyTable(table))));
      try {
        for (int i = 0; i < copies.size(); i++) {
          try {
            files.add(copies.get(i).get());
          } catch (ExecutionException failure) {
            if (!(failure.getCause() instanceof NoSuchFileException)) {
              throw failure;
            }
            notFound.add(tables.get(i).key());
          }
        }
      } catch (ExecutionException failure) {
        threads.shutdownNow();
        throw StorageFailures.toWeirException("copying a file", failure.getCause());
      }
    }
    return notFound;
  }

  private Backup.File copyTable(NamedFile table) throws IOException {
    String path = OBJECTS + table.key();
    String version =
        Long.toHexString(table.size()) + "-" + Long.toHexString(table.modifiedEpochMillis());
    String key = BackupLocation.FILES + path + "/" + version;
    Backup.File before = storedFiles.get(key);
    if (before != null) {
      return before;
    }
    try (InputStream in = source.open(table.key())) {
      Backup.File copied = copy(path, key, table.modifiedEpochMillis(), in);
      if (copied.size() != table.size()) {
        throw new IOException(table.key() + " was truncated during the transfer");
      }
      storedFiles.put(key, copied);
      maybeCheckpoint();
      return copied;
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
