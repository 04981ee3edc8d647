package dev.weir.web.remote;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.CallerMessages;
import dev.weir.contracts.component.VersionCheck;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.query.ClientDisconnect;
import dev.weir.contracts.query.GatewayReport;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.Removal;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.TableUseLog;
import dev.weir.contracts.query.v1.DescribeAfterRequest;
import dev.weir.contracts.query.v1.ExpectRequest;
import dev.weir.contracts.query.v1.HintResponse;
import dev.weir.contracts.query.v1.HistoryRequest;
import dev.weir.contracts.query.v1.QueryDocument;
import dev.weir.contracts.query.v1.QueryDoorGrpc.QueryDoorBlockingV2Stub;
import dev.weir.contracts.query.v1.QueryName;
import dev.weir.contracts.query.v1.StatementRequest;
import dev.weir.contracts.query.v1.UsesRequest;
import dev.weir.contracts.query.v1.WarmRequest;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client that presents all gateways of a warehouse as a single {@link QueryGateway}. Thread-safe.
 */
public final class RemoteGateway implements QueryGateway {
  /** Deadline for calls to a gateway that may be unreachable. */
  private static final long FIND_SECONDS = 2;

  /** Leaves a gateway time to count the nodes of its clusters. */
  private static final long INSPECT_SECONDS = 5;

  /** Leaves a gateway time to read the metadata of a dashboard's tables. */
  private static final long WARM_SECONDS = 30;

  private final GatewayPods pods;
  private final GatewayFailover failover;

  /**
   * Creates the client.
   *
   * @param acceptTimeout how long a query waits for a gateway to accept it
   */
  public RemoteGateway(GatewayPods pods, Duration acceptTimeout) {
    this.pods = pods;
    this.failover = new GatewayFailover(pods, acceptTimeout);
  }

  @Override
  public QueryHandle submit(QueryRequest request) {
    return failover.execute(
        request.caller(),
        GatewayFailures.isReadOnly(request.sql()),
        gateway ->
            handle(gateway, request.caller(), gateway.submit(QueryRequestEncoder.encode(request))));
  }

  @Override
  public QueryHandle run(QueryRequest request) {
    return run(request.caller(), QueryRequestEncoder.encode(request));
  }

  @Override
  public QueryHandle runForJson(QueryRequest request) {
    return run(
        request.caller(),
        QueryRequestEncoder.encode(request).toBuilder().setReadOnceAsJson(true).build());
  }

  private QueryHandle run(Caller caller, StatementRequest request) {
    return failover.execute(
        caller,
        GatewayFailures.isReadOnly(request.getSql()),
        gateway -> handle(gateway, caller, runUntilDisconnect(gateway, request)));
  }

  private static QueryDocument runUntilDisconnect(
      QueryDoorBlockingV2Stub gateway, StatementRequest request) throws StatusException {
    try (Context.CancellableContext call = Context.current().withCancellation()) {
      ClientDisconnect.onDisconnect(call::close);
      Context before = call.attach();
      try {
        return gateway.run(request);
      } catch (StatusException e) {
        if (call.isCancelled()) {
          throw new WeirException(ErrorCode.CANCELLED, "the client disconnected", null, e);
        }
        throw e;
      } finally {
        call.detach(before);
      }
    }
  }

  private static QueryHandle handle(
      QueryDoorBlockingV2Stub gateway, Caller caller, QueryDocument document) {
    return new RemoteQuery(gateway, caller, document);
  }

  @Override
  public StatementDescription describe(QueryRequest request) {
    return failover.execute(
        request.caller(),
        true,
        gateway ->
            GatewayResponses.description(
                gateway.describe(QueryRequestEncoder.encode(request)).getJson()));
  }

  @Override
  public void expectQuery(@Nullable String cluster, Duration delay) {
    ExpectRequest.Builder request = ExpectRequest.newBuilder().setDelayMillis(delay.toMillis());
    if (cluster != null) {
      request.setCluster(cluster);
    }
    hint(pods.all(), FIND_SECONDS, gateway -> gateway.expect(request.build()));
  }

  /** Calls the user's usual gateway, which has the user's cached results. */
  @Override
  public void warm(List<QueryRequest> shown, List<QueryRequest> hidden) {
    if (!shown.isEmpty()) {
      WarmRequest request =
          WarmRequest.newBuilder()
              .addAllShown(shown.stream().map(QueryRequestEncoder::encode).toList())
              .addAllHidden(hidden.stream().map(QueryRequestEncoder::encode).toList())
              .build();
      hint(pods.inOrder(shown.getFirst().caller()), WARM_SECONDS, gateway -> gateway.warm(request));
    }
  }

  /** Sends a hint to the first gateway that is reachable and of this version. */
  private static void hint(
      List<QueryDoorBlockingV2Stub> gateways,
      long seconds,
      GatewayFailover.Call<HintResponse> call) {
    for (QueryDoorBlockingV2Stub gateway : gateways) {
      try {
        var unused = call.on(gateway.withDeadlineAfter(seconds, TimeUnit.SECONDS));
        return;
      } catch (StatusException e) {
        Status.Code code = e.getStatus().getCode();
        if (code == Status.Code.DEADLINE_EXCEEDED) {
          // The gateway may still act on it, and the scheduler must not wait for each in turn.
          return;
        }
        if (code != Status.Code.UNAVAILABLE) {
          throw MetaErrors.fromStatus(e);
        }
      }
    }
  }

  @Override
  public StatementDescription describeAfter(Removal removal, QueryRequest request) {
    DescribeAfterRequest.Builder encoded =
        DescribeAfterRequest.newBuilder()
            .setStatement(QueryRequestEncoder.encode(request))
            .addAllRelations(removal.relations())
            .putAllColumns(removal.columns());
    if (removal.replacement() != null) {
      for (Removal.Column column : removal.replacement().after()) {
        encoded.addReplacementBuilder().setName(column.name()).setType(column.type());
      }
    }
    return failover.execute(
        request.caller(),
        true,
        gateway -> GatewayResponses.description(gateway.describeAfter(encoded.build()).getJson()));
  }

  /**
   * Finds a query on any gateway. The caller's usual gateway may not have it, because the query may
   * belong to another user or have started before gateways were added or removed.
   */
  @Override
  public Optional<QueryHandle> find(String queryId, Caller caller) {
    QueryName name =
        QueryName.newBuilder().setCaller(CallerMessages.encode(caller)).setId(queryId).build();
    for (QueryDoorBlockingV2Stub gateway : pods.inOrder(caller)) {
      Optional<QueryDocument> known = read(gateway, name);
      if (known.isPresent()) {
        return Optional.of(handle(gateway, caller, known.get()));
      }
    }
    for (QueryDoorBlockingV2Stub gateway : pods.others()) {
      Optional<QueryDocument> known =
          read(gateway.withDeadlineAfter(FIND_SECONDS, TimeUnit.SECONDS), name);
      if (known.isPresent()) {
        return Optional.of(handle(gateway, caller, known.get()));
      }
    }
    return Optional.empty();
  }

  /**
   * Reads a query's status from one gateway. Returns empty if the query is unknown or the gateway
   * is unreachable.
   */
  private static Optional<QueryDocument> read(QueryDoorBlockingV2Stub gateway, QueryName name) {
    try {
      return Optional.of(gateway.read(name));
    } catch (StatusException e) {
      WeirException failure = MetaErrors.fromStatus(e);
      if (failure.code() == ErrorCode.QUERY_NOT_FOUND || isUnreachable(e)) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  private static boolean isUnreachable(StatusException e) {
    Status.Code code = e.getStatus().getCode();
    return code == Status.Code.UNAVAILABLE || code == Status.Code.DEADLINE_EXCEEDED;
  }

  /** Merges the histories of all reachable gateways. */
  @Override
  public List<QueryStatus> history(Caller caller, int limit) {
    HistoryRequest request =
        HistoryRequest.newBuilder()
            .setCaller(CallerMessages.encode(caller))
            .setLimit(limit)
            .build();
    List<QueryStatus> all = new ArrayList<>();
    for (QueryDoorBlockingV2Stub gateway : pods.inOrder(caller)) {
      try {
        all.addAll(GatewayResponses.history(gateway.history(request).getJson()));
      } catch (StatusException e) {
        if (!isUnreachable(e)) {
          throw MetaErrors.fromStatus(e);
        }
      }
    }
    return all.stream()
        .sorted(Comparator.comparing(QueryStatus::id).reversed())
        .limit(limit)
        .toList();
  }

  /**
   * Collects the reports of all gateways. A terminating gateway is included while it responds,
   * because it may still run queries.
   */
  @Override
  public List<GatewayReport> inspect(Caller caller) {
    List<GatewayReport> reports = new ArrayList<>();
    pods.inOrder(caller).forEach(gateway -> reports.addAll(inspect(gateway, caller)));
    pods.others().stream()
        .flatMap(gateway -> inspect(gateway, caller).stream())
        .filter(report -> report.problem() == null)
        .forEach(reports::add);
    return reports;
  }

  private static List<GatewayReport> inspect(QueryDoorBlockingV2Stub gateway, Caller caller) {
    try {
      return GatewayResponses.reports(
          gateway
              .withDeadlineAfter(INSPECT_SECONDS, TimeUnit.SECONDS)
              .inspect(CallerMessages.encode(caller))
              .getJson());
    } catch (StatusException e) {
      return List.of(
          GatewayReport.failed(
              VersionCheck.isCauseOf(e)
                  ? "runs another version"
                  : "does not respond (" + e.getStatus().getCode() + ")"));
    }
  }

  /** Collects the records of table reads and writes from all reachable gateways. */
  @Override
  public List<TableUseLog> listTableUses(Map<String, Long> known) {
    UsesRequest request = UsesRequest.newBuilder().putAllKnown(known).build();
    List<TableUseLog> all = new ArrayList<>();
    for (QueryDoorBlockingV2Stub gateway : pods.all()) {
      try {
        all.addAll(
            GatewayResponses.uses(
                gateway.withDeadlineAfter(FIND_SECONDS, TimeUnit.SECONDS).uses(request).getJson()));
      } catch (StatusException e) {
        if (!isUnreachable(e)) {
          throw MetaErrors.fromStatus(e);
        }
      }
    }
    return all;
  }
}
