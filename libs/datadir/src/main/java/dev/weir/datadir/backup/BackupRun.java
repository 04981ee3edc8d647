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
  /** The subdirectory of the data directory that holds table files; see {@code DataFolder}. */
  static final String OBJECTS = "objects/";

  private static final DateTimeFormatter ID =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
  private static final int POINTS_MAX = 10;
  private static final int COPIES_AT_ONCE = 4;
  private static final long BYTES_BETWEEN_NOTES = 1L << 30;

  private final ObjectMapper json = JsonMappers.STRICT;
  private final BackupSource source;
  private final BackupPlace place;
  private final BiConsumer<Long, Long> progress;
  private final Map<String, Backup.File> known = new ConcurrentHashMap<>();
  private final AtomicLong filesCopied = new AtomicLong();
  private final AtomicLong bytesCopied = new AtomicLong();
  private final AtomicLong bytesNoted = new AtomicLong();
  private List<String> incomplete = List.of();

  /**
   * @param progress receives the number of files and bytes copied so far
   */
  public BackupRun(BackupSource source, BackupPlace place, BiConsumer<Long, Long> progress) {
    this.source = source;
    this.place = place;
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
  public record Made(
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
  public Made run() throws IOException, InterruptedException {
    known.putAll(place.known());
    try {
      Set<String> missing = Set.of();
      for (int points = 1; ; points++) {
        String id = newId();
        List<Backup.File> files = new ArrayList<>();
        List<NamedFile> tables = copyPoint(id, files);
        Set<String> gone = copyTables(tables, files);
        // A file that is missing from two consecutive snapshots is lost rather than concurrently
        // deleted.
        if (gone.equals(missing)) {
          Backup backup = new Backup(Backup.FORMAT, id, files);
          place.save(backup);
          return new Made(backup, filesCopied.get(), bytesCopied.get(), gone, incomplete);
        }
        if (points == POINTS_MAX) {
          throw new WeirException(
              ErrorCode.UNAVAILABLE,
              "Tables are being rewritten faster than their files can be copied.",
              "Run the backup again. It reuses the files that were already copied.");
        }
        missing = gone;
      }
    } catch (IOException | RuntimeException | InterruptedException failure) {
      try {
        place.saveUnfinished(known.values());
      } catch (IOException away) {
        failure.addSuppressed(away);
      }
      throw failure;
    }
  }

  private String newId() throws IOException {
    Instant now = Instant.now();
    while (place.ids().contains(ID.format(now))) {
      now = now.plusSeconds(1);
    }
    return ID.format(now);
  }

  private List<NamedFile> copyPoint(String id, List<Backup.File> files) throws IOException {
    List<NamedFile> tables = List.of();
    incomplete = List.of();
    try (ZipInputStream point = new ZipInputStream(source.point())) {
      for (ZipEntry entry = point.getNextEntry(); entry != null; entry = point.getNextEntry()) {
        if (entry.getName().equals(BackupSource.TABLES)) {
          try (MappingIterator<NamedFile> lines =
              json.readerFor(NamedFile.class)
                  .without(com.fasterxml.jackson.core.JsonParser.Feature.AUTO_CLOSE_SOURCE)
                  .readValues(point)) {
            tables = lines.readAll();
          }
        } else if (entry.getName().equals(BackupSource.INCOMPLETE)) {
          incomplete = List.of(json.readValue(point.readAllBytes(), String[].class));
        } else {
          String key = BackupPlace.FILES + entry.getName() + "/" + id;
          files.add(copy(entry.getName(), key, System.currentTimeMillis(), point));
        }
      }
    }
    return tables;
  }

  /** Copies the table files and returns the keys of those that no longer exist. */
  private Set<String> copyTables(List<NamedFile> tables, List<Backup.File> files)
      throws IOException, InterruptedException {
    Set<String> gone = new TreeSet<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(COPIES_AT_ONCE)) {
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
            gone.add(tables.get(i).key());
          }
        }
      } catch (ExecutionException failure) {
        threads.shutdownNow();
        throw StorageFailures.toWeirException("copying a file", failure.getCause());
      }
    }
    return gone;
  }

  private Backup.File copyTable(NamedFile table) throws IOException {
    String path = OBJECTS + table.key();
    String version =
        Long.toHexString(table.size()) + "-" + Long.toHexString(table.modifiedEpochMillis());
    String key = BackupPlace.FILES + path + "/" + version;
    Backup.File before = known.get(key);
    if (before != null) {
      return before;
    }
    try (InputStream in = source.open(table.key())) {
      Backup.File copied = copy(path, key, table.modifiedEpochMillis(), in);
      if (copied.size() != table.size()) {
        throw new IOException(table.key() + " was truncated during the transfer");
      }
      known.put(key, copied);
      noteSometimes();
      return copied;
    }
  }

  private Backup.File copy(String path, String key, long modified, InputStream in)
      throws IOException {
    try (ObjectStore.Upload upload = place.store().create(key, PutCondition.NONE)) {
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
  private void noteSometimes() throws IOException {
    long noted = bytesNoted.get();
    long copied = bytesCopied.get();
    if (copied - noted > BYTES_BETWEEN_NOTES && bytesNoted.compareAndSet(noted, copied)) {
      place.saveUnfinished(known.values());
    }
  }
}
