package dev.weir.engine.federation.foreign;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.google.protobuf.ByteString;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.meta.ForeignEntries;
import dev.weir.engine.analyzer.metadata.SingleFlightLoader;
import dev.weir.engine.analyzer.resolve.ForeignCatalog;
import dev.weir.engine.analyzer.resolve.ForeignLocations;
import dev.weir.engine.analyzer.resolve.ForeignTable;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.DatabaseType;
import dev.weir.engine.federation.ExternalCatalog.TableName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.view.ViewMetadata;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads, caches and reads the foreign tables of one node. The caches are keyed by the version of a
 * table's entry in Weir's catalog, which changes with the connection's settings, so a change of the
 * settings takes effect at once on every node. Thread-safe.
 */
public final class ForeignTables implements ForeignCatalog, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ForeignTables.class);

  /** The largest encoded state of a table, which every task that reads the table carries. */
  private static final int STATE_BYTES_MAX = 8 << 20;

  /** The approximate ratio of a decoded state's memory to its compressed size. */
  private static final int EXPANSION = 10;

  private static final Duration IDLE_EXPIRY = Duration.ofHours(1);

  /** The number of files whose ETags are retained, at about 200 bytes each. */
  private static final int ETAGS_MAX = 200_000;

  /** The state is empty in the key of the present state. */
  private record Key(RelationName name, String entry, ByteString state) {}

  private record Present(
      ForeignTable table, Duration lifetime, long loadedNanos, AtomicBoolean reloading) {
    /** Directories are excluded, because a listing is too expensive to repeat speculatively. */
    boolean claimReload() {
      return table.files() == null
          && lifetime.isPositive()
          && System.nanoTime() - loadedNanos > lifetime.toNanos() / 2
          && reloading.compareAndSet(false, true);
    }
  }

  private final ConnectionStore connections;
  private final ForeignSource.Factory sources;
  private final Cache<Key, Present> present;
  private final SingleFlightLoader<Key, Present> presentLoads;
  private final Cache<Key, ForeignTable> states;
  private final SingleFlightLoader<Key, ForeignTable> decoded;
  private final ExecutorService reloads = Executors.newVirtualThreadPerTaskExecutor();

  /** By the digest of a location. Never cleared, because the file cache outlives the states. */
  private final Cache<UUID, AtomicReference<String>> etags =
      Caffeine.newBuilder().maximumSize(ETAGS_MAX).build();

  // The tables that are cached or being read keep these entries alive.
  private final Cache<ConnectionSettings, OpenConnection> open =
      Caffeine.newBuilder().weakValues().build();
  private final Cache<String, TableStorage> storages = Caffeine.newBuilder().weakValues().build();

  /**
   * @param sources closed with this object
   * @param bytesMax the memory for cached states
   */
  public ForeignTables(ConnectionStore connections, ForeignSource.Factory sources, long bytesMax) {
    this.connections = connections;
    this.sources = sources;
    this.present =
        Caffeine.newBuilder()
            .maximumWeight(bytesMax)
            .<Key, Present>weigher((key, value) -> weight(value.table()))
            .expireAfter(Expiry.<Key, Present>writing((key, value) -> value.lifetime()))
            .build();
    this.presentLoads = new SingleFlightLoader<>(present);
    this.states =
        Caffeine.newBuilder()
            .maximumWeight(bytesMax)
            .<Key, ForeignTable>weigher((key, table) -> weight(table))
            .expireAfterAccess(IDLE_EXPIRY)
            .build();
    this.decoded = new SingleFlightLoader<>(states);
  }

  private static int weight(ForeignTable table) {
    return table.state().size() * EXPANSION;
  }

  /** Returns the properties of the catalog entries of a connection's tables. */
  public static Map<String, String> entryProperties(ConnectionSettings settings) {
    return Map.of(
        ForeignEntries.SETTINGS,
        digest(settings),
        ForeignEntries.FIELD_IDS,
        String.valueOf(settings.type() == DatabaseType.ICEBERG));
  }

  private static String digest(ConnectionSettings settings) {
    return Sha256.hex(settings.toJson(), 16);
  }

  @Override
  public ForeignTable load(RelationName name, ViewMetadata entry, ByteString pinned) {
    Key key = new Key(name, entry.metadataFileLocation(), pinned);
    if (!pinned.isEmpty()) {
      return decoded.load(key, _ -> decode(connect(name), key, entry));
    }
    Present found = presentLoads.load(key, _ -> loadPresent(name, entry));
    if (found.claimReload() && !reloads.isShutdown()) {
      reloads.execute(() -> reload(key, entry, found));
    }
    return found.table();
  }

  @Override
  public Optional<ForeignTable> findSnapshot(
      RelationName name, ViewMetadata entry, long snapshotId) {
    // The cached state may be older than the snapshot, which another gateway may have selected.
    return rewind(name, entry, load(name, entry, ByteString.EMPTY), snapshotId)
        .or(() -> rewind(name, entry, loadPresent(name, entry).table(), snapshotId));
  }

  private Optional<ForeignTable> rewind(
      RelationName name, ViewMetadata entry, ForeignTable table, long snapshotId) {
    if (table.snapshotId() == snapshotId) {
      return Optional.of(table);
    }
    if (table.files() == null) {
      return connect(name)
          .source()
          .rewind(table.state().toByteArray(), snapshotId)
          .map(state -> load(name, entry, ByteString.copyFrom(state)));
    }
    // A directory has no history. A listing with a stale entry would restore former columns.
    ForeignTable.Entry fitting = new ForeignTable.Entry(entry.metadataFileLocation(), false);
    return states.asMap().values().stream()
        .filter(earlier -> earlier.snapshotId() == snapshotId && earlier.entry().equals(fitting))
        .filter(earlier -> earlier.metadata().uuid().equals(table.metadata().uuid()))
        .findAny();
  }

  /** Replaces a state before it expires, so that frequent queries do not wait for the catalog. */
  private void reload(Key key, ViewMetadata entry, Present previous) {
    try {
      present.asMap().replace(key, previous, loadPresent(key.name(), entry));
    } catch (WeirException failure) {
      // The first query after the expiry loads the table itself, and reports the failure.
      LOG.debug("cannot reload a foreign table: table={} code={}", key.name(), failure.code());
    }
  }

  private Present loadPresent(RelationName name, ViewMetadata entry) {
    OpenConnection connection = connect(name);
    byte[] state = connection.source().loadState(tableOf(name));
    if (state.length > STATE_BYTES_MAX) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the compressed metadata of " + name + " exceeds " + (STATE_BYTES_MAX >> 20) + " MiB",
          "Expire snapshots or merge files with the engine that owns the table.");
    }
    Key key = new Key(name, entry.metadataFileLocation(), ByteString.copyFrom(state));
    ForeignTable table = decoded.load(key, _ -> decode(connection, key, entry));
    if (!table.entryProperties().equals(entryProperties(connection.settings()))) {
      // The settings have changed, but the entry has not been updated.
      table = decode(connection, key, entry);
    }
    return new Present(
        table,
        Duration.ofSeconds(connection.settings().refreshSeconds()),
        System.nanoTime(),
        new AtomicBoolean());
  }

  /** Only the name selects the table, because users can create views with any properties. */
  private OpenConnection connect(RelationName name) {
    String[] levels = name.namespace().split("\\.", -1);
    ConnectionSettings settings = connections.require(levels[0]);
    if (levels.length != 2 || !settings.exposes(levels[1])) {
      throw new WeirException(
          ErrorCode.TABLE_NOT_FOUND,
          name + " is not a table of the connection " + settings.name(),
          "Check the schemas of the connection.");
    }
    return open.get(settings, _ -> new OpenConnection(settings, sources.open(settings)));
  }

  private static TableName tableOf(RelationName name) {
    return new TableName(
        name.namespace().substring(name.namespace().indexOf('.') + 1), name.name());
  }

  private ForeignTable decode(OpenConnection connection, Key key, ViewMetadata entry) {
    RelationName name = key.name();
    byte[] state = key.state().toByteArray();
    ForeignContent content = connection.source().decode(tableOf(name), state);
    // The name mapping can change the rows of a snapshot, so it is part of every cache key.
    String identity =
        content instanceof ForeignContent.Snapshots table
            ? table.metadata().uuid()
                + table.metadata().property(TableProperties.DEFAULT_NAME_MAPPING, "")
            : "";
    String scope =
        uuidOf(digest(connection.settings()) + Sha256.hex(name.toString()) + identity).toString();
    TableStorage storage =
        storages.get(
            scope, _ -> new TableStorage(connection, tableOf(name), scope, () -> forget(name)));
    TableMetadata metadata = ScopedMetadata.of(content, scope, state);
    List<DataFile> files =
        content instanceof ForeignContent.Listing listing
            ? listing.files().stream()
                .map(file -> ForeignLocations.relocate(file, metadata.spec(), storage))
                .toList()
            : null;
    Map<String, String> properties = entryProperties(connection.settings());
    boolean stale =
        !entry.schema().sameSchema(metadata.schema())
            || !entry.properties().entrySet().containsAll(properties.entrySet());
    return new ForeignTable(
        new ForeignTable.Entry(key.entry(), stale),
        key.state(),
        metadata,
        files,
        storage,
        properties);
  }

  private void forget(RelationName name) {
    present.asMap().keySet().removeIf(key -> key.name().equals(name));
  }

  /** Reads a range of a file with one of the {@link ForeignLocations}. */
  public byte[] readRange(String location, long offset, int length) throws IOException {
    TableStorage storage = storages.getIfPresent(ForeignLocations.scopeOf(location));
    if (storage == null) {
      throw new IOException("the statement that read the foreign table has ended");
    }
    String original = ForeignLocations.originalOf(location);
    return ForeignLocations.isUnversioned(location)
        ? storage.readPinnedRange(
            original, offset, length, etags.get(uuidOf(location), _ -> new AtomicReference<>()))
        : storage.readRange(original, offset, length);
  }

  private static UUID uuidOf(String text) {
    ByteBuffer hash = ByteBuffer.wrap(Sha256.of(text));
    return new UUID(hash.getLong(), hash.getLong());
  }

  /** Empties the caches. Running statements are not affected. */
  public void clear() {
    presentLoads.clear();
    decoded.clear();
  }

  @Override
  public void close() {
    reloads.shutdownNow();
    open.asMap().values().forEach(OpenConnection::close);
    sources.close();
  }
}
