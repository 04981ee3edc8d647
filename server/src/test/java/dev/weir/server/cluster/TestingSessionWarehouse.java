package dev.weir.server.cluster;

import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.TableUse;
import dev.weir.engine.gateway.SqlGateway;
import dev.weir.storage.ObjectInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Two gateways over a real meta node whose clock a test can advance. */
final class TestingSessionWarehouse implements AutoCloseable {
  private final AtomicLong advancedMillis = new AtomicLong();
  private final Path objects;
  private final TestingRestWarehouse rest;
  private final List<SqlGateway> gateways;

  TestingSessionWarehouse(Path root) throws IOException {
    objects = root.resolve("objects");
    Clock clock =
        new Clock() {
          @Override
          public Instant instant() {
            return Instant.now().plusMillis(advancedMillis.get());
          }

          @Override
          public ZoneId getZone() {
            return ZoneOffset.UTC;
          }

          @Override
          public Clock withZone(ZoneId zone) {
            return this;
          }
        };
    rest =
        new TestingRestWarehouse(root, StorageConfig.folder(objects.toString()), Map.of(), clock);
    gateways = List.of(rest.startGateway().sql(), rest.startGateway().sql());
    admin().run("CREATE NAMESPACE IF NOT EXISTS default");
  }

  TestingRestWarehouse rest() {
    return rest;
  }

  void advance(Duration time) {
    advancedMillis.addAndGet(time.toMillis());
  }

  TestingSqlSession admin() {
    return open(TestingRestWarehouse.ADMIN);
  }

  /** Opens a session, or continues the caller's. */
  TestingSqlSession open(Caller caller) {
    return new TestingSqlSession(caller, gateways);
  }

  Caller user(String name) {
    return Caller.of(
        rest.meta()
            .listPrincipals(
                ListPrincipalsRequest.newBuilder().setTenant("default").setName(name).build())
            .getPrincipals(0));
  }

  /** Runs a statement without a session and returns its rows as JSON. */
  String withoutSession(String sql) {
    return TestingRestWarehouse.rows(gateways.getFirst(), sql);
  }

  /** Runs VACUUM as if every file were older than its retention. */
  void vacuum() {
    long old = Instant.now().minus(Duration.ofDays(30)).toEpochMilli();
    for (String key : files("")) {
      // The catalog may have deleted the file in the meantime.
      boolean unused = objects.resolve(key).toFile().setLastModified(old);
    }
    admin().run("VACUUM WAREHOUSE");
  }

  /** Returns the table usage that the gateways have recorded. */
  List<TableUse> uses() {
    return gateways.stream()
        .flatMap(gateway -> gateway.listTableUses(Map.of()).stream())
        .flatMap(log -> log.uses().stream())
        .toList();
  }

  /** Returns the object keys below a folder of the tenant. */
  List<String> files(String folder) {
    try {
      return rest.store().list("warehouse/default/" + folder, "", 1_000).stream()
          .map(ObjectInfo::key)
          .toList();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public void close() throws Exception {
    rest.close();
  }
}
