package dev.weir.engine.write.maintenance;

import dev.weir.contracts.files.UncheckedIo;
import dev.weir.contracts.meta.Scopes;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import dev.weir.storage.iceberg.StreamStateFiles;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.FileIO;

/**
 * Searches folders of the object store for old files that no metadata in the same folder
 * references. A folder is a key prefix that ends in a slash. Thread-safe.
 */
final class OrphanSearch {
  /** Maximum number of orphans that one VACUUM deletes; the next run continues with the rest. */
  static final int ORPHANS_MAX = 100_000;

  /** Maximum number of objects held in memory and checked against the metadata in one batch. */
  private static final int BATCH_MAX = 200_000;

  private static final int PAGE = 1_000;

  /**
   * Matches the keys of files that may be deleted as orphans, relative to a table's folder. Names
   * that need escaping are excluded, because a manifest could spell them differently.
   */
  private static final Pattern TABLE_FILE =
      Pattern.compile("(data|metadata)/(.+/)?[\\w.-]+\\.(parquet|avro|orc|puffin|stats)");

  /** Matches the files that {@link FilePublisher} names, relative to a namespace's folder. */
  private static final Pattern OWN_DATA_FILE =
      Pattern.compile(
          "[^/]+/data/(.+/)?\\p{XDigit}{12}-\\p{XDigit}{4}-\\p{XDigit}{8}-"
              + "(\\d+-[\\p{XDigit}-]{36}|[\\p{XDigit}-]{36}-deletes)\\.(parquet|puffin)");

  /** Matches Iceberg's manifests and manifest lists, relative to a namespace's folder. */
  private static final Pattern MANIFEST =
      Pattern.compile("[^/]+/metadata/(snap-\\d+-\\d+-)?[\\p{XDigit}-]{36}(-m\\d+)?\\.avro");

  private final ObjectStore store;
  private final FileIO io;
  private final Instant cutoff;

  /**
   * @param cutoff files modified after this time are never orphans
   */
  OrphanSearch(ObjectStore store, Instant cutoff) {
    this.store = store;
    this.io = new ObjectStoreFileIO(store);
    this.cutoff = cutoff;
  }

  Instant cutoff() {
    return cutoff;
  }

  /**
   * Returns the orphan files and the superseded metadata and stream state files in a table's
   * folder.
   *
   * <p>A file is retained if any metadata file in the folder references it, not only the current
   * one. There are three reasons: running queries read older versions; a restored catalog may point
   * to an older version while newer ones exist; and a table unknown to this catalog may share the
   * folder.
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
    List<ObjectInfo> versions = metadataFiles(folder + "metadata/").limit(BATCH_MAX).toList();
    orphans.addAll(SupersededMetadata.find(store, current, versions, cutoff));
    orphans.addAll(StreamStateFiles.findObsolete(store, current, cutoff));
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
        if (isStaged(version)) {
          // The transaction may have staged a successor that the listing lacks.
          candidates.retainAll();
        }
      }
    }
  }

  /** Returns whether a metadata file belongs to a transaction instead of the table's history. */
  static boolean isStaged(ObjectInfo file) {
    return file.key().contains("/metadata/" + Scopes.STAGING_FOLDER);
  }

  /**
   * Returns the files of tables that Weir started to create in a namespace but never committed, and
   * the orphans that remain of purged tables. A folder with a metadata file is a table, even if it
   * was dropped from the catalog, and is skipped.
   *
   * @param inUse tests whether a folder overlaps the location of a table
   */
  List<ObjectInfo> inAbandonedFolders(String namespaceFolder, Predicate<String> inUse) {
    Set<String> folders = new LinkedHashSet<>();
    Set<String> withManifests = new LinkedHashSet<>();
    Set<String> withOtherFiles = new HashSet<>();
    list(namespaceFolder, "")
        .forEach(
            object -> {
              String path = object.key().substring(namespaceFolder.length());
              String folder = namespaceFolder + path.substring(0, path.indexOf('/') + 1);
              if (OWN_DATA_FILE.matcher(path).matches()) {
                folders.add(folder);
              } else if (MANIFEST.matcher(path).matches()) {
                withManifests.add(folder);
              } else {
                withOtherFiles.add(folder);
              }
            });
    // Manifests beside other files may belong to a table that another engine is creating.
    withManifests.removeAll(withOtherFiles);
    folders.addAll(withManifests);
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
    return UncheckedIo.call(() -> store.list(folder, after, PAGE));
  }
}
