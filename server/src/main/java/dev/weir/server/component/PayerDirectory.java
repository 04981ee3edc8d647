package dev.weir.server.component;

import dev.weir.contracts.bill.MeteredWork;
import dev.weir.contracts.bill.Payer;
import dev.weir.contracts.bill.PayingTeam;
import dev.weir.contracts.bill.Workload;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.ListRolesRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.owner.Ownership;
import dev.weir.contracts.owner.OwnershipStore;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Loads the payer of work. Streams and maintenance run for a table rather than for a user, so the
 * table's team pays for them. Thread-safe; calls may block on the meta service.
 */
final class PayerDirectory {
  /** A stream commits about once a second, whereas the team of its table rarely changes. */
  private static final Duration AGE_MAX = Duration.ofSeconds(10);

  private final MetaServiceCalls meta;
  private final WarehouseSettingsCache settings;
  private final OwnershipStore owners;
  private final UserDirectory users;
  private final Map<List<String>, Optional<Payer>> byTable = new HashMap<>();
  private long clearedNanos = System.nanoTime();

  PayerDirectory(MetaServiceBlockingStub meta) {
    this.meta = new MetaServiceCalls(meta);
    this.settings = new WarehouseSettingsCache(meta);
    this.owners = new OwnershipStore(meta);
    this.users = new UserDirectory(meta);
  }

  Payer load(MeteredWork work) {
    WarehouseSettings current = settings.load();
    Payer caller = new Payer(work.caller(), PayingTeam.of(work, current));
    boolean forTable =
        work.workload() == Workload.STREAM
            || (work.workload() == Workload.MAINTENANCE && work.caller().admin());
    return forTable && work.table() != null && current.getTeamsCount() > 0
        ? findByTable(work.caller().tenant(), work.table(), current).orElse(caller)
        : caller;
  }

  private synchronized Optional<Payer> findByTable(
      String tenant, String table, WarehouseSettings current) {
    if (System.nanoTime() - clearedNanos > AGE_MAX.toNanos()) {
      byTable.clear();
      clearedNanos = System.nanoTime();
    }
    return byTable.computeIfAbsent(
        List.of(tenant, table),
        key ->
            findTeam(tenant, table, current)
                .flatMap(
                    team ->
                        users.find(tenant, Teams.id(team)).map(found -> new Payer(found, team))));
  }

  private Optional<String> findTeam(String tenant, String table, WarehouseSettings current) {
    return owners
        .findActive(tenant, ManagedKind.TABLE, table)
        .map(Ownership::team)
        .or(() -> PayingTeam.findByGrant(table, current, listRoles(tenant)));
  }

  private List<Role> listRoles(String tenant) {
    ListRolesRequest request = ListRolesRequest.newBuilder().setTenant(tenant).build();
    return meta.call(stub -> stub.listRoles(request)).getRolesList();
  }
}
