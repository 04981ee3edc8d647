package dev.weir.web.testing;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.cache.MemoryCacheBackend;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.caller.Authenticator;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.testing.SharedServer;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.database.DatabaseCoordination;
import dev.weir.web.WebNode;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SortOrder;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.inmemory.InMemoryCatalog;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;

/**
 * A warehouse with one table, {@code default.flights}, and three principals: {@code ada} is an
 * administrator, {@code bob} sees the table through a row filter and a mask, and {@code eve} has no
 * access.
 */
public final class TestingWebWarehouse implements AutoCloseable {
  public static final String ADA = "token-of-ada";
  public static final String BOB = "token-of-bob";
  public static final String EVE = "token-of-eve";

  private static final Schema FLIGHTS =
      new Schema(
          List.of(
              Types.NestedField.required(1, "id", Types.LongType.get(), "made by the loader"),
              Types.NestedField.optional(2, "origin", Types.StringType.get()),
              Types.NestedField.optional(3, "delay", Types.IntegerType.get()),
              Types.NestedField.optional(4, "day", Types.DateType.get())),
          Set.of(1));

  /** The file of an empty metadata DB. The migrations take longer than most tests. */
  private static final SharedServer<Path> MIGRATED =
      new SharedServer<>(
          directory -> {
            MetadataDatabase.open(DatabaseConfig.onDisk(directory)).close();
            return directory.resolve("web.mv.db");
          },
          _ -> {});

  private final InMemoryCatalog catalog = new InMemoryCatalog();
  private final List<WebNode.Ports> opened = new CopyOnWriteArrayList<>();
  private final TestingWebMeta meta = new TestingWebMeta();
  private final Map<String, Caller> callers = new ConcurrentHashMap<>();
  private final TestingDuckDbGateway gateway =
      new TestingDuckDbGateway(
          "CREATE TABLE flights AS SELECT range AS id,"
              + " CASE WHEN range % 3 = 0 THEN 'ORD' WHEN range % 3 = 1 THEN 'O''Hare' ELSE NULL END"
              + " AS origin, CAST(range % 100 AS INTEGER) AS delay,"
              + " DATE '2001-01-01' + CAST(range // 100 AS INTEGER) AS day FROM range(1000)");

  public TestingWebWarehouse() {
    catalog.initialize("testing", Map.of());
    catalog.createNamespace(Namespace.of("default"));
    Table table =
        catalog
            .buildTable(TableIdentifier.of("default", "flights"), FLIGHTS)
            .withSortOrder(SortOrder.builderFor(FLIGHTS).asc("id").build())
            .withProperty("format-version", "2")
            .create();
    append(table, "a.parquet", 600, 0, 599, "ATL", "ORD");
    append(table, "b.parquet", 400, 600, 999, "BOS", "SFO");
    table = catalog.loadTable(TableIdentifier.of("default", "flights"));
    meta.show(
        "ada",
        "flights",
        table,
        Policy.newBuilder().addPrivileges(Privilege.ALTER).addPrivileges(Privilege.DROP));
    meta.show(
        "bob",
        "flights",
        table,
        Policy.newBuilder().addRowFilters("origin = 'ORD'").putColumnMasks("delay", "NULL"));
    callers.put(ADA, TestingCallers.admin("default", "ada", "Ada", "admins"));
    callers.put(BOB, TestingCallers.user("default", "bob", "Bob", "readers"));
    callers.put(EVE, TestingCallers.user("default", "eve", "Eve"));
  }

  /**
   * Creates the dependencies of a web node, with a metadata DB in {@code folder}. They are closed
   * with this warehouse.
   */
  public WebNode.Ports ports(Path folder) {
    MetadataDatabase database = openDatabase(folder);
    WebNode.Ports ports =
        new WebNode.Ports(
            gateway,
            new OutputGuard(meta.stub(), gateway, InstantSource.system()),
            authenticator(),
            meta.stub(),
            () -> catalog,
            database,
            new DatabaseCoordination(database, QueueLimits.standard()),
            new AuditLog(() -> database, InstantSource.system()),
            new SharedCache(
                new MemoryCacheBackend(32L << 20, InstantSource.system()),
                InstantSource.system(),
                new CollectorRegistry()));
    opened.add(ports);
    return ports;
  }

  private static MetadataDatabase openDatabase(Path folder) {
    try {
      Path file = Files.createDirectories(folder).resolve(MIGRATED.get().getFileName());
      if (!Files.exists(file)) {
        Files.copy(MIGRATED.get(), file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return MetadataDatabase.open(DatabaseConfig.onDisk(folder));
  }

  public Caller ada() {
    return callers.get(ADA);
  }

  public Caller bob() {
    return callers.get(BOB);
  }

  public Caller eve() {
    return callers.get(EVE);
  }

  public TestingDuckDbGateway gateway() {
    return gateway;
  }

  public TestingWebMeta meta() {
    return meta;
  }

  public Catalog catalog() {
    return catalog;
  }

  /** Returns an authenticator that accepts the three tokens until they are revoked. */
  public Authenticator authenticator() {
    return token -> {
      Caller caller = callers.get(token);
      if (caller == null) {
        throw new WeirException(
            ErrorCode.UNAUTHENTICATED, "The token is unknown.", "'./weir token' prints one.");
      }
      return caller;
    };
  }

  /** Adds a token for another principal without privileges. */
  public void addToken(String token, String principal) {
    callers.put(token, TestingCallers.user("default", principal, principal));
  }

  public void revoke(String token) {
    callers.remove(token);
  }

  @Override
  public void close() {
    for (WebNode.Ports ports : opened) {
      ports.audit().close();
      ports.coordination().close();
      ports.database().close();
    }
    gateway.close();
    meta.close();
  }

  private static void append(
      Table table, String file, long rows, long idMin, long idMax, String low, String high) {
    Map<Integer, ByteBuffer> lower =
        Map.of(
            1, Conversions.toByteBuffer(Types.LongType.get(), idMin),
            2, Conversions.toByteBuffer(Types.StringType.get(), low),
            3, Conversions.toByteBuffer(Types.IntegerType.get(), 0),
            4, Conversions.toByteBuffer(Types.DateType.get(), 11_323));
    Map<Integer, ByteBuffer> upper =
        Map.of(
            1, Conversions.toByteBuffer(Types.LongType.get(), idMax),
            2, Conversions.toByteBuffer(Types.StringType.get(), high),
            3, Conversions.toByteBuffer(Types.IntegerType.get(), 99),
            4, Conversions.toByteBuffer(Types.DateType.get(), 11_332));
    table
        .newAppend()
        .appendFile(
            DataFiles.builder(PartitionSpec.unpartitioned())
                .withPath("memory:/flights/" + file)
                .withFormat("parquet")
                .withFileSizeInBytes(rows * 10)
                .withSplitOffsets(List.of(4L))
                .withMetrics(
                    new Metrics(
                        rows,
                        Map.of(1, rows, 2, rows * 2, 3, rows, 4, rows),
                        Map.of(1, rows, 2, rows, 3, rows, 4, rows),
                        Map.of(1, 0L, 2, 5L, 3, 0L, 4, 0L),
                        Map.of(),
                        lower,
                        upper))
                .build())
        .commit();
  }
}
