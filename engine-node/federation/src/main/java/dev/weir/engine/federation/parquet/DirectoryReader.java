package dev.weir.engine.federation.parquet;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.engine.federation.parquet.DirectoryState.ListedFile;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;
import org.apache.iceberg.SchemaParser;
import org.apache.iceberg.exceptions.ValidationException;
import org.apache.iceberg.types.Types.StructType;

/**
 * Lists directories and reads the footers of their new files.
 *
 * @param deadline when the connection's timeout for this operation expires
 */
record DirectoryReader(
    ObjectStore store, MappedFiles files, StoredListings stored, Instant deadline) {
  private static final int OBJECTS_MAX = 500_000;

  /** The state of such a table still fits in a task for a compute node. */
  private static final int TABLE_FILES_MAX = 100_000;

  private static final int CONCURRENT_FOOTERS_MAX = 16;

  /** A file whose schema has no index yet. */
  private record Described(ListedFile file, String schema) {}

  /** Adds all objects below a directory to a layout, and returns the layout. */
  DirectoryLayout list(String directory, DirectoryLayout layout) throws IOException {
    List<ObjectInfo> page = List.of();
    int objects = 0;
    do {
      requireTime();
      page = store.list(directory, page.isEmpty() ? "" : page.getLast().key(), store.pageSizeMax());
      objects += page.size();
      if (objects > OBJECTS_MAX) {
        throw tooLarge(directory, OBJECTS_MAX + " objects");
      }
      page.forEach(layout::add);
    } while (page.size() == store.pageSizeMax());
    return layout;
  }

  /** Returns the state of a table with these files. */
  DirectoryState read(String directory, List<ObjectInfo> objects) throws IOException {
    if (objects.size() > TABLE_FILES_MAX) {
      throw tooLarge(directory, TABLE_FILES_MAX + " data files");
    }
    Optional<DirectoryState> previous = stored.find(directory);
    Map<FileVersion, Described> known = new ConcurrentHashMap<>();
    for (ListedFile file : previous.map(DirectoryState::files).orElse(List.of())) {
      known.put(file.version(), new Described(file, previous.get().schemas().get(file.schema())));
    }
    List<FileVersion> added =
        objects.stream().map(FileVersion::of).filter(file -> !known.containsKey(file)).toList();
    // The table of a declared partition can be converted, and lose rows, without a new file.
    if (!added.isEmpty() || directory.contains("=")) {
      requireNoEnclosingFormat(directory);
    }
    Map<StructType, String> schemas = new ConcurrentHashMap<>();
    DirectoryState state;
    try {
      added.stream()
          .gather(Gatherers.mapConcurrent(CONCURRENT_FOOTERS_MAX, file -> describe(file, schemas)))
          .forEach(described -> known.put(described.file().version(), described));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } finally {
      // Also after a timeout, so that the next attempt continues.
      state = stateOf(objects, known);
      if (!state.files().isEmpty() && !previous.equals(Optional.of(state))) {
        stored.put(directory, state);
      }
    }
    return state;
  }

  /** Refuses a directory inside a table of another format, whose log its listing does not show. */
  private void requireNoEnclosingFormat(String directory) throws IOException {
    for (int end = 0; end < directory.length(); end = directory.indexOf('/', end) + 1) {
      String parent = directory.substring(0, end);
      for (String log : DirectoryLayout.LOG_DIRECTORIES) {
        DirectoryLayout.requireNoLog(parent, store.list(parent + log, "", store.pageSizeMax()));
      }
    }
  }

  private Described describe(FileVersion file, Map<StructType, String> schemas) {
    requireTime();
    MappedFooter footer = UncheckedIo.call(() -> files.loadFooter(file));
    try {
      return new Described(
          new ListedFile(file, footer.fileSize(), footer.checksum(), footer.rows(), 0),
          schemas.computeIfAbsent(footer.columns(), type -> SchemaParser.toJson(type.asSchema())));
    } catch (ValidationException | IllegalArgumentException e) {
      throw SchemaUnion.ambiguous(e.getMessage());
    }
  }

  private static DirectoryState stateOf(
      List<ObjectInfo> objects, Map<FileVersion, Described> known) {
    Map<String, Integer> schemas = new LinkedHashMap<>();
    List<ListedFile> listed = new ArrayList<>();
    long modified = 0;
    for (ObjectInfo object : objects) {
      if (known.get(FileVersion.of(object)) instanceof Described(ListedFile file, String schema)) {
        listed.add(file.withSchema(schemas.computeIfAbsent(schema, _ -> schemas.size())));
        modified = Math.max(modified, object.modifiedEpochMillis());
      }
    }
    return new DirectoryState(List.copyOf(schemas.keySet()), listed, modified);
  }

  private void requireTime() {
    if (Instant.now().isAfter(deadline)) {
      throw new WeirException(
          ErrorCode.DEADLINE_EXCEEDED,
          "listing " + store + " took longer than its timeoutSeconds",
          "Try again, which continues with the remaining files, or raise timeoutSeconds.");
    }
  }

  private WeirException tooLarge(String directory, String limit) {
    return new WeirException(
        ErrorCode.INVALID_RESOURCE,
        "the directory /" + directory + " in " + store + " has more than " + limit,
        "Declare smaller directories in bucket.tables, or merge small files.");
  }
}
