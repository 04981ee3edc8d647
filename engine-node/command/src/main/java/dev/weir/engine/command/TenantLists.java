package dev.weir.engine.command;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.ListRolesRequest;
import dev.weir.contracts.meta.v1.Namespace;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.query.QueryUsage;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.ShowCommand.Subject;
import dev.weir.engine.write.table.TableAccess;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Runs the SHOW statements that list a tenant's objects. Administrators see all entries; other
 * users see only their own. Thread-safe.
 */
final class TenantLists {
  private static final double MICROS_PER_SECOND = 1e6;

  private final MetaServiceCalls meta;
  private final TableAccess access;
  private final ClusterDirectory clusters;
  private final UsageSource usageSource;

  TenantLists(
      MetaServiceCalls meta,
      TableAccess access,
      ClusterDirectory clusters,
      UsageSource usageSource) {
    this.usageSource = usageSource;
    this.meta = meta;
    this.access = access;
    this.clusters = clusters;
  }

  CommandOutput list(Subject subject, Caller caller) {
    return switch (subject) {
      case NAMESPACES -> namespaces(caller);
      case USERS -> users(caller);
      case ATTRIBUTES -> AttributeStatements.show(meta, caller);
      case ROLES -> roles(caller);
      case GRANTS -> grants(caller);
      case USAGE -> usage(caller);
      case BILL -> BillLists.lines(usageSource.listBill(caller, true));
      case BILL_BY_TEAM -> BillLists.byTeam(usageSource.listBill(caller, false));
      case BUDGETS -> BillLists.budgets(usageSource.listBudgets(caller));
      case CLUSTERS -> clusters();
    };
  }

  private CommandOutput namespaces(Caller caller) {
    CommandOutput result = new CommandOutput();
    for (Namespace namespace : access.list(caller, null).getNamespacesList()) {
      result.add(String.join(".", namespace.getLevelsList()));
    }
    return result;
  }

  private CommandOutput users(Caller caller) {
    CommandOutput result = new CommandOutput();
    List<Principal> principals =
        meta.call(
                stub ->
                    stub.listPrincipals(
                        ListPrincipalsRequest.newBuilder().setTenant(caller.tenant()).build()))
            .getPrincipalsList();
    for (Principal principal : principals) {
      if (caller.admin() || principal.getName().equals(caller.principal())) {
        result.add(
            principal.getName(),
            principal.getDisplayName(),
            principal.getAdmin(),
            String.join(", ", principal.getRolesList()));
      }
    }
    return result;
  }

  private List<Role> visibleRoles(Caller caller) {
    return meta
        .call(
            stub ->
                stub.listRoles(ListRolesRequest.newBuilder().setTenant(caller.tenant()).build()))
        .getRolesList()
        .stream()
        .filter(role -> caller.admin() || caller.roles().contains(role.getName()))
        .toList();
  }

  private CommandOutput roles(Caller caller) {
    CommandOutput result = new CommandOutput();
    for (Role role : visibleRoles(caller)) {
      List<String> members =
          role.getMembersList().stream()
              .filter(member -> caller.admin() || member.equals(caller.principal()))
              .toList();
      result.add(role.getName(), String.join(", ", members));
    }
    return result;
  }

  private CommandOutput grants(Caller caller) {
    CommandOutput result = new CommandOutput();
    for (Role role : visibleRoles(caller)) {
      for (Grant grant : role.getGrantsList()) {
        result.add(
            role.getName(),
            grant.getObject(),
            grant.getPrivilegesList().stream()
                .map(Enum::name)
                .sorted()
                .collect(Collectors.joining(", ")),
            grant.getRowFilter().isEmpty() ? null : grant.getRowFilter(),
            grant.getColumnMasksCount() == 0
                ? null
                : grant.getColumnMasksMap().keySet().stream()
                    .sorted()
                    .collect(Collectors.joining(", ")));
      }
    }
    return result;
  }

  private CommandOutput usage(Caller caller) {
    CommandOutput result = new CommandOutput();
    for (QueryUsage usage : usageSource.listUsage(caller)) {
      result.add(
          usage.principal(),
          usage.queries(),
          usage.failedQueries(),
          usage.cacheHits(),
          usage.rowsReturned(),
          usage.bytesScanned(),
          TimeUnit.MICROSECONDS.toMillis(usage.cpuMicros()),
          usage.cpuMicros() / MICROS_PER_SECOND,
          usage.unmeasuredQueries(),
          usage.origin().name(),
          usage.cluster(),
          usage.day());
    }
    return result;
  }

  private CommandOutput clusters() {
    CommandOutput result = new CommandOutput();
    clusters
        .list()
        .forEach(
            cluster ->
                result.add(
                    cluster.name(),
                    cluster.nodes(),
                    cluster.state(),
                    cluster.running(),
                    cluster.queued()));
    return result;
  }
}
