package dev.weir.server.cluster;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.PutPrincipalRequest;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.query.TableUse;
import dev.weir.engine.gateway.SqlGateway;
import dev.weir.server.testing.TestingQueryRunner;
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

/**
 * Two gateways over a real meta node whose clock a test can advance, with shortcuts for sessions,
 * users and roles. Statements without a session run on the first gateway.
 */
final class TestingWarehouse implements TestingQueryRunner, AutoCloseable {
  private final AtomicLong advancedMillis = new AtomicLong();
  private final Path objects;
  private final TestingRestWarehouse rest;
  private final TestingRestWarehouse.Gateway gateway;
  private final List<SqlGateway> gateways;

  TestingWarehouse(Path root) throws IOException {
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
    gateway = rest.startGateway();
    gateways = List.of(gateway.sql(), rest.startGateway().sql());
    admin().run("CREATE NAMESPACE IF NOT EXISTS default");
  }

  @Override
  public SqlGateway sql() {
    return gateway.sql();
  }

  TestingRestWarehouse rest() {
    return rest;
  }

  void advance(Duration time) {
    advancedMillis.addAndGet(time.toMillis());
  }

  TestingSqlSession admin() {
    return open(ADMIN);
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

  TestingRestWarehouse.Gateway gateway() {
    return gateway;
  }

  /** Runs statements as the administrator on the native engine. */
  void administer(String... statements) {
    for (String sql : statements) {
      run(sql);
    }
  }

  Caller createUser(String name) {
    Principal principal = Principal.newBuilder().setTenant("default").setName(name).build();
    return Caller.of(
        rest.meta().putPrincipal(PutPrincipalRequest.newBuilder().setPrincipal(principal).build()));
  }

  /** Creates or replaces a role with one member. */
  void putRole(String name, Caller member, Grant.Builder... grants) {
    Role.Builder role =
        Role.newBuilder().setTenant("default").setName(name).addMembers(member.principal());
    List.of(grants).forEach(role::addGrants);
    var unused = rest.meta().putRole(role.build());
  }

  long currentSnapshot(String table) {
    return rest.table(table).currentSnapshot().snapshotId();
  }

  /** Returns a grant of SELECT on a table of the default namespace. */
  static Grant.Builder select(String table) {
    return Grant.newBuilder().setObject("default." + table).addPrivileges(Privilege.SELECT);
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
