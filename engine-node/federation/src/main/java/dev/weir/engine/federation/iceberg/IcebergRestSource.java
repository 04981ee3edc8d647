package dev.weir.engine.federation.iceberg;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.config.StoreLocation;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.engine.analyzer.resolve.ForeignTable;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.ExternalCatalog;
import dev.weir.engine.federation.ExternalCatalog.TableName;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.federation.bucket.BucketAddress;
import dev.weir.engine.federation.bucket.ConnectionBuckets;
import dev.weir.engine.federation.foreign.ForeignContent;
import dev.weir.engine.federation.foreign.ForeignSource;
import dev.weir.storage.CredentialSource;
import dev.weir.storage.ObjectChangedException;
import dev.weir.storage.ObjectKeys;
import dev.weir.storage.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.TableMetadataParser;
import org.jspecify.annotations.Nullable;

/**
 * The tables of an Iceberg REST catalog. The state of a table is its compressed metadata. Files are
 * read only below the connection's allowed locations, and only from its own store endpoint,
 * whatever the catalog returns. Thread-safe.
 */
public final class IcebergRestSource implements ForeignSource {
  private static final Duration IDLE_EXPIRY = Duration.ofHours(1);

  /** Tables share a client unless they have vended credentials. */
  private record ClientKey(StoreLocation root, @Nullable VendedCredentials vended, String prefix) {}

  private final ConnectionSettings settings;
  private final List<StoreLocation> allowed;
  private final ConnectionBuckets buckets;
  private final CatalogHttp http;
  private final RestCatalogClient catalog;
  private final Cache<TableName, VendedCredentials> credentials =
      Caffeine.newBuilder()
          .maximumSize(ExternalCatalog.TABLES_MAX)
          .expireAfterAccess(IDLE_EXPIRY)
          .build();
  private final Cache<ClientKey, ObjectStore> clients =
      Caffeine.newBuilder()
          .maximumSize(ExternalCatalog.TABLES_MAX)
          .expireAfterAccess(IDLE_EXPIRY)
          .executor(Runnable::run)
          .<ClientKey, ObjectStore>removalListener((_, client, _) -> client.close())
          .build();
  private volatile String skipped = "";

  /**
   * Creates the source without sending a request.
   *
   * @throws WeirException PERMISSION_DENIED if an allowed location overlaps Weir's own store
   */
  public IcebergRestSource(
      ConnectionSettings settings, ExternalDatabases secrets, ConnectionBuckets buckets) {
    this.settings = settings;
    this.allowed = settings.catalog().locations();
    allowed.forEach(root -> buckets.requireOutsideOwnStore(settings.name(), root.toString()));
    this.buckets = buckets;
    this.http = new CatalogHttp(settings, secrets);
    this.catalog = new RestCatalogClient(http, settings.catalog().warehouse());
  }

  @Override
  public String server() {
    return "Iceberg REST catalog" + skipped;
  }

  @Override
  public Map<TableName, Schema> listTables() {
    CatalogDiscovery discovery = new CatalogDiscovery(settings, http, catalog);
    Map<TableName, Schema> tables = discovery.run();
    skipped = discovery.describeSkipped();
    return tables;
  }

  @Override
  public byte[] loadState(TableName table) {
    JsonNode loaded = requireTable(table, catalog.loadTable(table));
    if (loaded
            .path("read-restrictions")
            .valueStream()
            .anyMatch(rule -> !rule.isNull() && !(rule.isArray() && rule.isEmpty()))
        || loaded.at("/config/scan-planning-mode").asText().equalsIgnoreCase("server")) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the catalog requires read restrictions or server-side planning for " + nameOf(table),
          "Give the connection unrestricted access to the table, and use Weir's row filters and masks.");
    }
    if (!(loaded.path("metadata") instanceof ObjectNode metadata)) {
      throw http.unavailable("returned no metadata for " + nameOf(table));
    }
    metadata.remove(List.of("metadata-log", "statistics", "partition-statistics"));
    return compress(metadata);
  }

  @Override
  public Optional<byte[]> rewind(byte[] state, long snapshotId) {
    ObjectNode metadata = (ObjectNode) UncheckedIo.call(() -> decompress(state));
    ObjectNode refs = metadata.withObjectProperty("refs");
    if (snapshotId == ForeignTable.NO_SNAPSHOT) {
      refs.remove(SnapshotRef.MAIN_BRANCH);
    } else if (metadata
        .path("snapshots")
        .valueStream()
        .anyMatch(snapshot -> snapshot.path("snapshot-id").asLong() == snapshotId)) {
      refs.putObject(SnapshotRef.MAIN_BRANCH).put("type", "branch").put("snapshot-id", snapshotId);
    } else {
      return Optional.empty();
    }
    return Optional.of(compress(metadata.put("current-snapshot-id", snapshotId)));
  }

  private static JsonNode decompress(byte[] state) throws IOException {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(state))) {
      return JsonMappers.LENIENT.readTree(in);
    }
  }

  private static byte[] compress(JsonNode metadata) {
    return UncheckedIo.call(
        () -> {
          ByteArrayOutputStream state = new ByteArrayOutputStream();
          try (OutputStream out = new GZIPOutputStream(state)) {
            out.write(JsonMappers.LENIENT.writeValueAsBytes(metadata));
          }
          return state.toByteArray();
        });
  }

  @Override
  public ForeignContent decode(TableName table, byte[] state) {
    try {
      return new ForeignContent.Snapshots(TableMetadataParser.fromJson(decompress(state)));
    } catch (IOException | RuntimeException invalid) {
      throw new WeirException(
          ErrorCode.CORRUPT_DATA_FILE,
          "the catalog returned invalid or unsupported metadata for " + nameOf(table),
          "Check the table with the engine that owns it.",
          invalid);
    }
  }

  @Override
  public void requireAllowed(TableName table, String location) {
    var unused = rootOf(table, location);
  }

  @Override
  public byte[] readRange(TableName table, String location, long offset, int length)
      throws IOException {
    StoreLocation root = rootOf(table, location);
    return storeOf(table, root, location)
        .readRange(keyOf(root, StoreLocation.parse(location)), offset, length);
  }

  @Override
  public byte[] readPinnedRange(
      TableName table, String location, long offset, int length, AtomicReference<String> etag)
      throws IOException {
    StoreLocation root = rootOf(table, location);
    ObjectStore store = storeOf(table, root, location);
    String key = keyOf(root, StoreLocation.parse(location));
    if (etag.get() == null) {
      etag.compareAndSet(
          null, store.head(key).orElseThrow(() -> new NoSuchFileException(key)).etag());
    }
    try {
      return store.readRange(key, offset, length, etag.get());
    } catch (ObjectChangedException changed) {
      throw new WeirException(
          ErrorCode.CORRUPT_DATA_FILE,
          "a file of "
              + nameOf(table)
              + " was overwritten without a commit: "
              + key.substring(key.lastIndexOf('/') + 1),
          "Ask the table's owner to commit the file under a new name. If its content is unchanged, change any setting of the connection to read it again.",
          changed);
    }
  }

  private ObjectStore storeOf(TableName table, StoreLocation root, String location) {
    VendedCredentials vended =
        settings.catalog().vendedCredentials()
            ? credentials.get(table, this::newCredentials)
            : null;
    ClientKey key = new ClientKey(root, vended, vended == null ? "" : vended.prefixOf(location));
    return clients.get(
        key,
        _ -> {
          CredentialSource keys =
              vended == null
                  ? buckets.credentials(settings, root.kind())
                  : vended.sourceFor(location);
          return buckets.open(settings.name(), new BucketAddress(root, settings.store()), keys);
        });
  }

  private VendedCredentials newCredentials(TableName table) {
    return new VendedCredentials(
        nameOf(table),
        () -> requireTable(table, catalog.loadCurrent(table, true)),
        InstantSource.system());
  }

  private static String keyOf(StoreLocation root, StoreLocation file) {
    String path = file.prefix().substring(root.prefix().length());
    return path.startsWith("/") ? path.substring(1) : path;
  }

  /** The error omits the file's path, whose partition values may be masked. */
  private StoreLocation rootOf(TableName table, String location) {
    StoreLocation file = StoreLocation.find(location).orElse(null);
    for (StoreLocation root : allowed) {
      if (file != null && root.contains(file) && ObjectKeys.isKey(keyOf(root, file))) {
        return root;
      }
    }
    throw new WeirException(
        ErrorCode.PERMISSION_DENIED,
        nameOf(table)
            + " references a file outside the allowed locations of its connection"
            + (file == null ? "" : ", in the bucket " + file.bucket()),
        "Add the table's location to catalog.allowedLocations. Local files and Weir's own store cannot be allowed.");
  }

  private JsonNode requireTable(TableName table, CatalogHttp.Response response) {
    if (response.status() == 404) {
      throw new WeirException(
          ErrorCode.TABLE_NOT_FOUND,
          nameOf(table) + " no longer exists in the catalog of its connection",
          "An administrator can update the list of tables with TEST CONNECTION.");
    }
    return http.require(response, "loading " + nameOf(table));
  }

  private String nameOf(TableName table) {
    return settings.name() + '.' + table.schema() + '.' + table.table();
  }

  @Override
  public void close() {
    clients.invalidateAll();
  }
}
