package dev.weir.meta.catalog;

import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import dev.weir.storage.iceberg.TableFolder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;

/**
 * Local copies of the metadata files that a backup of a cluster references. Any member deletes a
 * table's metadata file a few commits after it was current, so the backup copies these files before
 * anything else. Thread-safe.
 */
public final class MetadataCopies {
  private static final int CONCURRENCY = 8;

  private final ObjectStore store;
  private final String root;
  private final Path folder;
  private final Map<String, Copy> copies = new ConcurrentHashMap<>();

  /** A local file and the object that it was copied from. */
  public record Copy(Path file, ObjectInfo object) {}

  /**
   * @param warehouseFolder the key prefix of all tables
   * @param folder an existing directory for the copies; the caller deletes it
   */
  public MetadataCopies(ObjectStore store, String warehouseFolder, Path folder) {
    this.store = store;
    this.root = store.locationOf(warehouseFolder) + "/";
    this.folder = folder;
  }

  /** Copies the files that have no copy yet, and returns the keys of those that do not exist. */
  public Set<String> copy(List<RelationRecord> relations) {
    return relations.stream()
        .map(RelationRecord::getMetadataLocation)
        .filter(location -> TableFolder.contains(root, location))
        .map(store::keyOf)
        .filter(key -> !copies.containsKey(key))
        .gather(Gatherers.mapConcurrent(CONCURRENCY, key -> copy(key) ? "" : key))
        .filter(key -> !key.isEmpty())
        .collect(Collectors.toSet());
  }

  private boolean copy(String key) {
    try (InputStream in = store.open(key, 0)) {
      // Retain the file name, from which Iceberg infers the compression.
      Path file =
          Files.createTempDirectory(folder, "").resolve(key.substring(key.lastIndexOf('/') + 1));
      Files.copy(in, file);
      Optional<ObjectInfo> object = store.head(key);
      object.ifPresent(found -> copies.put(key, new Copy(file, found)));
      return object.isPresent();
    } catch (NoSuchFileException deleted) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Optional<Copy> find(String key) {
    return Optional.ofNullable(copies.get(key));
  }

  /**
   * Returns the keys of all files of the relations, as {@link ReferencedFiles#of} lists them.
   *
   * @param foreign receives the location of a table that references files elsewhere; thread-safe
   */
  public List<String> listReferencedKeys(
      List<RelationRecord> relations,
      Map<String, List<String>> backlogs,
      Consumer<String> foreign) {
    FileIO io = new CopyReader(new ObjectStoreFileIO(store));
    return relations.stream()
        .gather(
            Gatherers.<RelationRecord, Set<String>>mapConcurrent(
                CONCURRENCY,
                relation -> {
                  if (TableFolder.contains(root, relation.getMetadataLocation())) {
                    return ReferencedFiles.of(List.of(relation), backlogs, io, foreign);
                  }
                  foreign.accept(relation.getMetadataLocation());
                  return Set.of();
                }))
        .flatMap(Set::stream)
        .distinct()
        .filter(location -> TableFolder.contains(root, location))
        .map(store::keyOf)
        .toList();
  }

  /** Reads a file from its copy if there is one, and otherwise from the object store. */
  private final class CopyReader implements FileIO {
    private static final long serialVersionUID = 1L;
    private final FileIO objects;

    CopyReader(FileIO objects) {
      this.objects = objects;
    }

    @Override
    public InputFile newInputFile(String location) {
      return Optional.of(location)
          .filter(file -> TableFolder.contains(root, file))
          .flatMap(file -> find(store.keyOf(file)))
          .map(copy -> org.apache.iceberg.Files.localInput(copy.file().toFile()))
          .orElseGet(() -> objects.newInputFile(location));
    }

    @Override
    public InputFile newInputFile(String location, long length) {
      return objects.newInputFile(location, length);
    }

    @Override
    public OutputFile newOutputFile(String location) {
      throw new UnsupportedOperationException("a backup only reads");
    }

    @Override
    public void deleteFile(String location) {
      throw new UnsupportedOperationException("a backup only reads");
    }
  }
}
