package dev.weir.engine.write.maintenance;

import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.FileIO;

/**
 * Searches folders of the object store for old files that no metadata in the same folder
 * references. Folders are key prefixes that end in a slash. Thread-safe.
 */
final class OrphanSearch {
  /** Orphans that one VACUUM deletes; the next one continues. */
  static final int ORPHANS_MAX = 100_000;

  /** Objects that are held in memory and checked against the metadata together. */
  private static final int BATCH_MAX = 200_000;

  private static final int PAGE = 1_000;

  /** Relative to a table's folder. Escaped names could be spelled differently in a manifest. */
  private static final Pattern TABLE_FILE =
      Pattern.compile("(data|metadata)/(.+/)?[\\w.-]+\\.(parquet|avro|orc|puffin|stats)");

  /** Relative to a namespace's folder: a data file as {@link FilePublisher} names it. */
  private static final Pattern OWN_DATA_FILE =
      Pattern.compile(
          "([^/]+/)data/(.+/)?\\p{XDigit}{12}-\\p{XDigit}{4}-\\p{XDigit}{8}-\\d+-[\\p{XDigit}-]{36}"
              + "\\.parquet");

  private final ObjectStore store;
  private final FileIO io;
  private final Instant cutoff;

  /**
   * @param cutoff files that were modified later are never orphans
   */
  OrphanSearch(ObjectStore store, Instant cutoff) {
    this.store = store;
    this.io = new ObjectStoreFileIO(store);
    this.cutoff = cutoff;
  }

  /**
   * The orphans in a table's folder.
   *
   * <p>Every metadata file in the folder counts, not only the current one. Running queries read
   * older versions, a restored catalog points to an older version and is followed by newer ones,
   * and a table that this catalog does not know may share the folder.
   *
   * @throws NotFoundException if a manifest of {@code current} is missing
   */
  List<ObjectInfo> inTable(String folder, TableMetadata current) {
    List<ObjectInfo> orphans = new ArrayList<>();
    String after = "";
    while (orphans.size() < ORPHANS_MAX) {
      List<ObjectInfo> batch = candidates(folder, after).limit(BATCH_MAX).toList();
      OrphanCandidates candidates = new OrphanCandidates(batch);
      candidates.retainCurrent(current, io);
      if (!candidates.isEmpty()) {
        retainAllVersions(folder, candidates);
      }
      orphans.addAll(candidates.remaining());
      if (batch.size() < BATCH_MAX) {
        break;
      }
      after = batch.getLast().key();
    }
    return orphans;
  }

  private void retainAllVersions(String folder, OrphanCandidates candidates) {
    FileIO relocating = new RelocatingFileIO(store, folder);
    Iterable<ObjectInfo> versions = metadataFiles(folder)::iterator;
    for (ObjectInfo version : versions) {
      if (candidates.isEmpty()) {
        return;
      }
      try {
        candidates.retainPrevious(
            TableMetadataParser.read(io, store.locationOf(version.key())), relocating);
      } catch (NotFoundException deletedSinceListing) {
        continue;
      }
    }
  }

  /**
   * The files of tables that Weir began to create in a namespace and never committed. A folder with
   * a metadata file is a table, even if it was dropped from the catalog, and is left alone.
   *
   * @param inUse whether a folder overlaps the location of a table
   */
  List<ObjectInfo> inUncommittedTables(String namespaceFolder, Predicate<String> inUse) {
    Set<String> folders = new LinkedHashSet<>();
    list(namespaceFolder, "")
        .forEach(
            object -> {
              Matcher own = OWN_DATA_FILE.matcher(object.key().substring(namespaceFolder.length()));
              if (own.matches()) {
                folders.add(namespaceFolder + own.group(1));
              }
            });
    List<ObjectInfo> orphans = new ArrayList<>();
    for (String folder : folders) {
      if (!inUse.test(folder) && metadataFiles(folder).findAny().isEmpty()) {
        candidates(folder, "").limit(ORPHANS_MAX - orphans.size()).forEach(orphans::add);
      }
    }
    return orphans;
  }

  private Stream<ObjectInfo> candidates(String folder, String after) {
    return list(folder, after)
        .filter(object -> object.modifiedEpochMillis() <= cutoff.toEpochMilli())
        .filter(object -> TABLE_FILE.matcher(object.key().substring(folder.length())).matches());
  }

  private Stream<ObjectInfo> metadataFiles(String folder) {
    return list(folder, "")
        .filter(
            object ->
                object.key().endsWith(".metadata.json")
                    || object.key().endsWith(".metadata.json.gz"));
  }

  private Stream<ObjectInfo> list(String folder, String after) {
    return Stream.iterate(
            page(folder, after),
            page -> !page.isEmpty(),
            page -> page.size() < PAGE ? List.of() : page(folder, page.getLast().key()))
        .flatMap(List::stream);
  }

  private List<ObjectInfo> page(String folder, String after) {
    OrphanCandidates.requireNotCancelled();
    try {
      return store.list(folder, after, PAGE);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
