package dev.weir.operator.membership;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.v1.ChangeMembersRequest;
import dev.weir.contracts.meta.v1.GetStatusRequest;
import dev.weir.contracts.meta.v1.GetWarehouseSettingsRequest;
import dev.weir.contracts.meta.v1.Member;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.MetaStatus;
import dev.weir.contracts.meta.v1.TeamDefinition;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.crds.warehouse.storage.StoreCapabilityStatus;
import dev.weir.operator.component.ComponentAddresses;
import dev.weir.operator.component.ComponentAddresses.HostPort;
import dev.weir.operator.component.ComponentCredentials;
import dev.weir.operator.component.WarehouseNames;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries the pods of a meta group for their status and changes the group's membership.
 * Thread-safe.
 */
public final class MetaGroupClient {
  private static final Logger LOG = LoggerFactory.getLogger(MetaGroupClient.class);

  /** The timeout of a status call, which a running pod serves from memory. */
  private static final long STATUS_MILLIS_MAX = 3_000;

  /**
   * The timeout of a membership change, which first replicates the log to new members. A change
   * that takes longer continues on the next call.
   */
  private static final int CHANGE_MILLIS_MAX = 30_000;

  private final ComponentAddresses addresses;

  public MetaGroupClient(ComponentAddresses addresses) {
    this.addresses = addresses;
  }

  /**
   * Returns the statuses of the pods with ordinals below {@code count}, omitting those that do not
   * respond. Tries once more if no pod responds, because the first calls of a newly started
   * operator can time out on a busy node, and that is not an outage.
   *
   * @param credentials the operator's credentials
   */
  public Map<Integer, MetaMemberStatus> fetchStatuses(
      WarehouseNames names, ComponentCredentials credentials, int count) {
    Map<Integer, MetaMemberStatus> statuses = fetchStatusesOnce(names, credentials, count);
    return statuses.isEmpty() ? fetchStatusesOnce(names, credentials, count) : statuses;
  }

  private Map<Integer, MetaMemberStatus> fetchStatusesOnce(
      WarehouseNames names, ComponentCredentials credentials, int count) {
    Map<Integer, ManagedChannel> channels = new TreeMap<>();
    Map<Integer, Future<MetaStatus>> calls = new TreeMap<>();
    try {
      for (int ordinal = 0; ordinal < count; ordinal++) {
        ManagedChannel channel =
            credentials.channel(addresses.metaService(names, ordinal), names.metaName()).build();
        channels.put(ordinal, channel);
        calls.put(
            ordinal,
            MetaServiceGrpc.newFutureStub(channel)
                .withDeadlineAfter(STATUS_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .getStatus(GetStatusRequest.getDefaultInstance()));
      }
      Map<Integer, MetaMemberStatus> statuses = new TreeMap<>();
      calls.forEach((ordinal, call) -> collect(names, ordinal, call, statuses));
      return statuses;
    } finally {
      channels.values().forEach(ManagedChannel::shutdownNow);
    }
  }

  private static void collect(
      WarehouseNames names,
      int ordinal,
      Future<MetaStatus> call,
      Map<Integer, MetaMemberStatus> statuses) {
    try {
      MetaStatus status = call.get();
      statuses.put(
          ordinal,
          new MetaMemberStatus(
              status.getNodeId(),
              status.getLeaderId(),
              new HashSet<>(status.getPeerIdsList()),
              status.getTerm(),
              status.getAppliedIndex(),
              StoreCapabilityStatus.of(status)));
    } catch (ExecutionException e) {
      LOG.debug(
          "no response from a meta pod to the status request: pod={}", names.metaPod(ordinal), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Changes the membership to exactly the given pods.
   *
   * @param credentials the operator's credentials
   * @param statuses the pods' statuses, which provide their member IDs
   * @throws WeirException UNAVAILABLE if the change did not complete in time; calling again
   *     continues it
   */
  public void changeMembers(
      WarehouseNames names,
      ComponentCredentials credentials,
      List<Integer> ordinals,
      Map<Integer, MetaMemberStatus> statuses) {
    ChangeMembersRequest.Builder request =
        ChangeMembersRequest.newBuilder().setTimeoutMillis(CHANGE_MILLIS_MAX);
    for (int ordinal : ordinals) {
      HostPort log = addresses.metaLog(names, ordinal);
      request.addMembers(
          Member.newBuilder()
              .setId(statuses.get(ordinal).id())
              .setHost(log.host())
              .setPort(log.port()));
    }
    ManagedChannel channel =
        credentials
            .channel(addresses.metaService(names, chooseMember(statuses)), names.metaName())
            .build();
    try {
      LOG.info(
          "changing the members of the meta group: namespace={} warehouse={} members={}",
          names.namespace(),
          names.name(),
          ordinals);
      var unused =
          MetaServiceGrpc.newBlockingStub(channel)
              .withDeadlineAfter(CHANGE_MILLIS_MAX + STATUS_MILLIS_MAX, TimeUnit.MILLISECONDS)
              .changeMembers(request.build());
    } catch (StatusRuntimeException e) {
      throw MetaErrors.fromStatus(e);
    } finally {
      channel.shutdownNow();
    }
  }

  /**
   * Stores the settings that gateways and web servers read from meta.
   *
   * @param statuses the members' statuses
   * @return false if the call must be retried
   */
  public boolean putSettings(
      WarehouseNames names,
      ComponentCredentials credentials,
      Map<Integer, MetaMemberStatus> statuses,
      WarehouseSettings settings) {
    if (statuses.values().stream().allMatch(status -> status.leader().isEmpty())) {
      return false;
    }
    ManagedChannel channel =
        credentials
            .channel(addresses.metaService(names, chooseMember(statuses)), names.metaName())
            .build();
    try {
      var unused =
          MetaServiceGrpc.newBlockingStub(channel)
              .withDeadlineAfter(STATUS_MILLIS_MAX, TimeUnit.MILLISECONDS)
              .putWarehouseSettings(settings);
      return true;
    } catch (StatusRuntimeException e) {
      LOG.warn(
          "cannot store the Warehouse settings in the meta service: namespace={} "
              + "warehouse={} status={}",
          names.namespace(),
          names.name(),
          e.getStatus());
      return false;
    } finally {
      channel.shutdownNow();
    }
  }

  /** Replaces only the teams of the stored settings. Logs a failure, so the caller must poll. */
  public void putTeams(
      WarehouseNames names,
      ComponentCredentials credentials,
      Map<Integer, MetaMemberStatus> statuses,
      List<TeamDefinition> teams) {
    try {
      WarehouseSettings stored =
          call(
              names,
              credentials,
              statuses,
              meta -> meta.getWarehouseSettings(GetWarehouseSettingsRequest.getDefaultInstance()));
      // Without a default cluster, no settings have been stored yet.
      if (!stored.getDefaultCluster().isEmpty() && !stored.getTeamsList().equals(teams)) {
        boolean unused =
            putSettings(
                names,
                credentials,
                statuses,
                stored.toBuilder().clearTeams().addAllTeams(teams).build());
      }
    } catch (WeirException e) {
      LOG.warn(
          "cannot read the teams from the meta service: namespace={} warehouse={} code={}",
          names.namespace(),
          names.name(),
          e.code());
    }
  }

  /**
   * Calls the leader, or else a member that knows the leader.
   *
   * @throws WeirException UNAVAILABLE without a leader, or the failure of the call
   */
  public <T> T call(
      WarehouseNames names,
      ComponentCredentials credentials,
      Map<Integer, MetaMemberStatus> statuses,
      Function<MetaServiceGrpc.MetaServiceBlockingStub, T> call) {
    if (statuses.values().stream().allMatch(status -> status.leader().isEmpty())) {
      throw new WeirException(ErrorCode.UNAVAILABLE, "the meta group has no leader");
    }
    ManagedChannel channel =
        credentials
            .channel(addresses.metaService(names, chooseMember(statuses)), names.metaName())
            .build();
    try {
      return call.apply(
          MetaServiceGrpc.newBlockingStub(channel)
              .withDeadlineAfter(MetaConfig.TIMEOUT_MILLIS_DEFAULT, TimeUnit.MILLISECONDS));
    } catch (StatusRuntimeException e) {
      throw MetaErrors.fromStatus(e);
    } finally {
      channel.shutdownNow();
    }
  }

  /**
   * Returns the leader of the highest term, or else a member that knows it. A leader that was
   * removed from the group still names itself, with its old term, until its pod stops.
   */
  private static int chooseMember(Map<Integer, MetaMemberStatus> statuses) {
    return statuses.entrySet().stream()
        .filter(entry -> !entry.getValue().leader().isEmpty())
        .max(
            Map.Entry.comparingByValue(
                Comparator.comparingLong(MetaMemberStatus::term)
                    .thenComparing(status -> status.id().equals(status.leader()))))
        .orElseThrow()
        .getKey();
  }
}
