package dev.weir.server.app;

import dev.weir.config.ServerSettings;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.datadir.DataDirectory;
import dev.weir.engine.load.upload.Upload;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.ObjectStore;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.duckdb.DuckDBDriver;

/**
 * A standalone node with the meta service, engine and history on a data directory, but without
 * HTTP.
 */
final class TestingLocal implements TestingQueryRunner, AutoCloseable {

  private static final Namespace DEFAULT = Namespace.of("default");
  private static final long ORPHAN_NANOS = 10_000_000_000L;
  private static final long POLL_NANOS = 20_000_000;

  static {
    // Load the DuckDB driver again: after a @QuarkusTest, DriverManager knows only the driver from
    // that test's class loader.
    DuckDBDriver unused = new DuckDBDriver();
  }

  private final DataDirectory folder;
  private final StandaloneNode node;
  private final CollectorRegistry metrics = new CollectorRegistry();

  TestingLocal(Path root) throws IOException {
    this(root, UnaryOperator.identity());
  }

  /**
   * Starts the node.
   *
   * @param store wraps the node's object store
   */
  TestingLocal(Path root, UnaryOperator<ObjectStore> store) throws IOException {
    this(root, store, Map.of());
  }

  /** Starts the node with additional environment variables. */
  TestingLocal(Path root, UnaryOperator<ObjectStore> store, Map<String, String> variables)
      throws IOException {
    Map<String, String> all = new HashMap<>(variables);
    all.putAll(Map.of(PodEnvironment.DATA, root.toString(), "WEIR_FLIGHT_PORT", "0"));
    folder = DataDirectory.at(root);
    node = new StandaloneNode(ServerSettings.of(all), metrics, "test", store);
  }

  StandaloneNode node() {
    return node;
  }

  CollectorRegistry metrics() {
    return metrics;
  }

  @Override
  public QueryGateway sql() {
    return node.engine().gateway();
  }

  /** Uploads a file and returns its reference for COPY. */
  String upload(Path file) throws IOException {
    try (InputStream content = Files.newInputStream(file)) {
      Upload upload =
          node.uploadFolder()
              .receive(ADMIN, file.getFileName().toString(), Files.size(file), content);
      return upload.reference();
    }
  }

  /**
   * Returns the Parquet files that no snapshot of any table references. The files of a purged table
   * are deleted asynchronously, so only files that still exist after ten seconds are returned.
   */
  List<Path> orphans() throws IOException {
    long end = System.nanoTime() + ORPHAN_NANOS;
    List<Path> orphans = unreferenced();
    while (!orphans.isEmpty() && System.nanoTime() < end) {
      LockSupport.parkNanos(POLL_NANOS);
      orphans = unreferenced();
    }
    return orphans;
  }

  private List<Path> unreferenced() throws IOException {
    Set<Path> named = new HashSet<>();
    for (TableIdentifier name : node.metaNode().catalog("default").listTables(DEFAULT)) {
      Table table = node.metaNode().catalog("default").loadTable(name);
      for (Snapshot snapshot : table.snapshots()) {
        List<ContentFile<?>> added = new ArrayList<>();
        snapshot.addedDataFiles(table.io()).forEach(added::add);
        snapshot.addedDeleteFiles(table.io()).forEach(added::add);
        for (ContentFile<?> file : added) {
          named.add(node.store().localPath(node.store().keyOf(file.location())).orElseThrow());
        }
      }
    }
    return filesBelow(folder.objects()).stream()
        .filter(file -> file.toString().endsWith(".parquet"))
        .filter(file -> !named.contains(file))
        .toList();
  }

  /** Returns the staging files of this or an earlier process. */
  List<Path> staged() throws IOException {
    return filesBelow(folder.scratch().resolve("staging")).stream()
        .filter(file -> !file.endsWith("owner.lock"))
        .toList();
  }

  /** Returns the spill files of queries and writes. */
  List<Path> spilled() throws IOException {
    return filesBelow(folder.scratch().resolve("spill"));
  }

  /** Returns the rollup files in a data directory. */
  static List<Path> rollupFiles(Path root) {
    try {
      return filesBelow(root).stream()
          .filter(file -> file.getParent().endsWith("rollups"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Path> filesBelow(Path root) throws IOException {
    List<Path> found = new ArrayList<>();
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            found.add(file);
            return FileVisitResult.CONTINUE;
          }

          /** Tolerates files that the running node deletes during the walk. */
          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (e instanceof NoSuchFileException) {
              return FileVisitResult.CONTINUE;
            }
            throw e;
          }
        });
    return found;
  }

  @Override
  public void close() {
    node.close();
  }
}
