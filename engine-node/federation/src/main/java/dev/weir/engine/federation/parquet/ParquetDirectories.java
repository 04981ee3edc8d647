package dev.weir.engine.federation.parquet;

import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.config.StoreLocation;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.ExternalCatalog;
import dev.weir.engine.federation.ExternalCatalog.TableName;
import dev.weir.engine.federation.foreign.ForeignContent;
import dev.weir.engine.federation.foreign.ForeignSource;
import dev.weir.engine.federation.lake.BucketSettings;
import dev.weir.storage.ObjectChangedException;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.StorageFailures;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types;

/** The tables of a Bucket connection: its declared directories, or else all. Thread-safe. */
public final class ParquetDirectories implements ForeignSource {
  /** Errors of one table. A query on it reports them, and the other tables stay usable. */
  private static final Set<ErrorCode> TABLE_ERRORS =
      Set.of(
          ErrorCode.BAD_INPUT_FILE,
          ErrorCode.INVALID_RESOURCE,
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          ErrorCode.TABLE_NOT_FOUND,
          ErrorCode.TOO_MANY_COLUMNS,
          ErrorCode.TYPE_MISMATCH);

  /** The catalog's columns of a table with such an error. */
  private static final Schema UNREADABLE =
      new Schema(
          Types.NestedField.optional(
              1, "unreadable", Types.StringType.get(), "Query the table to see the cause."));

  /** A writer can replace or delete a file between the listing and the read of its footer. */
  private static final RetryPolicy<Object> LIST_AGAIN =
      RetryPolicy.builder().handleIf(ParquetDirectories::isChange).withMaxAttempts(3).build();

  private final ConnectionSettings settings;
  private final StoreLocation root;
  private final Map<TableName, String> declared = new LinkedHashMap<>();
  private final ObjectStore store;
  private final MappedFiles files;
  private final StoredListings stored;

  /**
   * @param store the connection's store, which this object closes
   * @param ownStore the warehouse's store
   */
  public ParquetDirectories(ConnectionSettings settings, ObjectStore store, ObjectStore ownStore) {
    BucketSettings bucket = Objects.requireNonNull(settings.bucket());
    this.settings = settings;
    this.root = bucket.root();
    this.store = store;
    this.files = new MappedFiles(store);
    String endpoint = Objects.requireNonNull(settings.store()).endpointOf(root);
    this.stored = new StoredListings(ownStore, settings.name(), endpoint + " " + root);
    for (BucketSettings.Table table : bucket.tables()) {
      declared.put(
          new TableName(table.schema(), table.name()),
          table.path().isEmpty() ? "" : table.path() + "/");
    }
  }

  @Override
  public String server() {
    return root.kind() == StoreLocation.Kind.S3 ? "S3" : "Azure Blob Storage";
  }

  @Override
  public Map<TableName, Schema> listTables() {
    DirectoryReader reader = newReader();
    Map<TableName, Schema> tables = new LinkedHashMap<>();
    try {
      if (declared.isEmpty()) {
        discover(reader, tables);
      }
      for (TableName name : declared.keySet()) {
        if (settings.exposes(name.schema())) {
          String directory = directoryOf(name);
          tables.put(name, describe(reader, directory, list(reader, directory)));
        }
      }
      stored.retain(tables.keySet().stream().map(this::directoryOf).toList());
    } catch (IOException e) {
      throw failure(e);
    }
    return tables;
  }

  @Override
  public byte[] loadState(TableName table) {
    DirectoryLayout.requirePlainLocation(root.prefix());
    String directory = directoryOf(table);
    DirectoryLayout.requireWholeTable(root.prefix(), directory);
    DirectoryReader reader = newReader();
    try {
      return Failsafe.with(LIST_AGAIN)
          .get(() -> reader.read(directory, list(reader, directory).filesOf(directory)).encode());
    } catch (FailsafeException e) {
      throw failure(e.getCause());
    }
  }

  @Override
  public ForeignContent decode(TableName table, byte[] state) {
    return UncheckedIo.call(() -> DirectoryState.decode(state)).toListing();
  }

  @Override
  public void requireAllowed(TableName table, String location) {
    if (!MappedFiles.Location.parse(location).file().key().startsWith(directoryOf(table))) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "a file of the table " + table.table() + " is outside its directory",
          "The connection " + settings.name() + " has changed. Run the query again.");
    }
  }

  @Override
  public byte[] readRange(TableName table, String location, long offset, int length)
      throws IOException {
    requireAllowed(table, location);
    try {
      return files.readRange(MappedFiles.Location.parse(location), offset, length);
    } catch (ObjectChangedException | NoSuchFileException changed) {
      throw changed;
    } catch (IOException e) {
      throw storeFailure("reading a file of the table " + table.table() + " in " + store, e);
    }
  }

  @Override
  public void close() {
    store.close();
  }

  private void discover(DirectoryReader reader, Map<TableName, Schema> tables) throws IOException {
    DirectoryLayout layout = reader.list("", DirectoryLayout.discovered());
    for (String directory : layout.directories()) {
      TableName name = DirectoryLayout.nameOf(directory);
      // One table beyond the limit suffices for the caller to refuse the connection.
      if (tables.size() <= ExternalCatalog.TABLES_MAX
          && settings.exposes(name.schema())
          && hasParquet(directory, layout)) {
        tables.put(name, describe(reader, directory, layout));
      }
    }
  }

  private boolean hasParquet(String directory, DirectoryLayout layout) throws IOException {
    if (layout.isKnownTable(directory) || stored.find(directory).isPresent()) {
      return true;
    }
    Optional<ObjectInfo> sample = layout.findWithoutExtension(directory);
    try {
      return sample.isPresent() && MappedFooter.hasMagic(store, sample.get().key());
    } catch (NoSuchFileException deleted) {
      return false;
    }
  }

  private Schema describe(DirectoryReader reader, String directory, DirectoryLayout layout)
      throws IOException {
    try {
      return reader.read(directory, layout.filesOf(directory)).toSchema();
    } catch (ObjectChangedException | NoSuchFileException changed) {
      return lastColumns(directory);
    } catch (WeirException e) {
      if (!TABLE_ERRORS.contains(e.code())) {
        throw e;
      }
      return lastColumns(directory);
    }
  }

  /** Keeps a table's columns in the catalog while one of its files is unreadable. */
  private Schema lastColumns(String directory) {
    try {
      return stored.find(directory).map(DirectoryState::toSchema).orElse(UNREADABLE);
    } catch (WeirException conflict) {
      return UNREADABLE;
    }
  }

  private DirectoryLayout list(DirectoryReader reader, String directory) throws IOException {
    return reader.list(
        directory,
        declared.isEmpty() ? DirectoryLayout.discovered() : DirectoryLayout.declared(directory));
  }

  private String directoryOf(TableName table) {
    String directory =
        declared.isEmpty() ? DirectoryLayout.directoryOf(table) : declared.get(table);
    if (directory == null || !settings.exposes(table.schema())) {
      throw new WeirException(
          ErrorCode.TABLE_NOT_FOUND,
          "the connection %s has no table %s.%s"
              .formatted(settings.name(), table.schema(), table.table()),
          "Check bucket.tables and schemas of the connection.");
    }
    return directory;
  }

  private DirectoryReader newReader() {
    Instant deadline = Instant.now().plusSeconds(settings.timeoutSeconds());
    return new DirectoryReader(store, files, stored, deadline);
  }

  private static boolean isChange(Throwable failure) {
    return failure instanceof ObjectChangedException || failure instanceof NoSuchFileException;
  }

  private WeirException failure(Throwable cause) {
    return isChange(cause)
        ? new WeirException(
            ErrorCode.UNAVAILABLE,
            "files of the connection " + settings.name() + " changed while they were listed",
            "Try again when their writer has finished.",
            cause)
        : storeFailure("listing " + store, cause);
  }

  /** A store's error can quote a key, whose partition values a policy may hide from the reader. */
  private static WeirException storeFailure(String action, Throwable cause) {
    WeirException failure = StorageFailures.toWeirException(action, cause);
    return new WeirException(
        failure.code(),
        FileVersion.hidePartitionValues(failure.getMessage()),
        failure.hint(),
        cause);
  }
}
