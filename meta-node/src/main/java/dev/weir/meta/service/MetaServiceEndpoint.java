package dev.weir.meta.service;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.v1.AddTransactionNoteRequest;
import dev.weir.contracts.meta.v1.AddTransactionNoteResponse;
import dev.weir.contracts.meta.v1.AuthenticateRequest;
import dev.weir.contracts.meta.v1.AuthorizeRenameResponse;
import dev.weir.contracts.meta.v1.BeginSignInRequest;
import dev.weir.contracts.meta.v1.BeginSignInResponse;
import dev.weir.contracts.meta.v1.BeginTransactionResponse;
import dev.weir.contracts.meta.v1.ChangeMembersRequest;
import dev.weir.contracts.meta.v1.ChangePreparedSqlRequest;
import dev.weir.contracts.meta.v1.ChangePreparedSqlResponse;
import dev.weir.contracts.meta.v1.ChangePrincipalRequest;
import dev.weir.contracts.meta.v1.ChangeRoleRequest;
import dev.weir.contracts.meta.v1.CommitTransactionRequest;
import dev.weir.contracts.meta.v1.CommitTransactionResponse;
import dev.weir.contracts.meta.v1.CompleteSignInRequest;
import dev.weir.contracts.meta.v1.CreateTokenRequest;
import dev.weir.contracts.meta.v1.CreateTokenResponse;
import dev.weir.contracts.meta.v1.DeletePrincipalRequest;
import dev.weir.contracts.meta.v1.DeletePrincipalResponse;
import dev.weir.contracts.meta.v1.DeleteRoleRequest;
import dev.weir.contracts.meta.v1.DeleteRoleResponse;
import dev.weir.contracts.meta.v1.DiscardTemporaryTablesResponse;
import dev.weir.contracts.meta.v1.DrainNodesRequest;
import dev.weir.contracts.meta.v1.DrainNodesResponse;
import dev.weir.contracts.meta.v1.DropRelationsRequest;
import dev.weir.contracts.meta.v1.DropRelationsResponse;
import dev.weir.contracts.meta.v1.DroppedTableRequest;
import dev.weir.contracts.meta.v1.GetStatusRequest;
import dev.weir.contracts.meta.v1.GetWarehouseSettingsRequest;
import dev.weir.contracts.meta.v1.ListClosedTablesRequest;
import dev.weir.contracts.meta.v1.ListClosedTablesResponse;
import dev.weir.contracts.meta.v1.ListDroppedTablesRequest;
import dev.weir.contracts.meta.v1.ListDroppedTablesResponse;
import dev.weir.contracts.meta.v1.ListNodesRequest;
import dev.weir.contracts.meta.v1.ListNodesResponse;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.ListPrincipalsResponse;
import dev.weir.contracts.meta.v1.ListRelationsRequest;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.ListRolesRequest;
import dev.weir.contracts.meta.v1.ListRolesResponse;
import dev.weir.contracts.meta.v1.ListTokensRequest;
import dev.weir.contracts.meta.v1.ListTokensResponse;
import dev.weir.contracts.meta.v1.ListTransactionSnapshotsRequest;
import dev.weir.contracts.meta.v1.ListTransactionSnapshotsResponse;
import dev.weir.contracts.meta.v1.LoadPointerRequest;
import dev.weir.contracts.meta.v1.LoadPointerResponse;
import dev.weir.contracts.meta.v1.LoadPreparedSqlRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.MetaStatus;
import dev.weir.contracts.meta.v1.PreparedSql;
import dev.weir.contracts.meta.v1.PreparedTransaction;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.PurgeDroppedTableResponse;
import dev.weir.contracts.meta.v1.PutPrincipalRequest;
import dev.weir.contracts.meta.v1.PutWarehouseSettingsResponse;
import dev.weir.contracts.meta.v1.RenewNodeRequest;
import dev.weir.contracts.meta.v1.RenewNodeResponse;
import dev.weir.contracts.meta.v1.RenewScopeResponse;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.ResolveResponse;
import dev.weir.contracts.meta.v1.RevokeTokenRequest;
import dev.weir.contracts.meta.v1.RevokeTokenResponse;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.RollbackTransactionResponse;
import dev.weir.contracts.meta.v1.Scope;
import dev.weir.contracts.meta.v1.StageChangeRequest;
import dev.weir.contracts.meta.v1.StageChangeResponse;
import dev.weir.contracts.meta.v1.UndropTableResponse;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.meta.catalog.DroppedTableStore;
import dev.weir.meta.oidc.ProviderOutage;
import dev.weir.meta.raft.MetaGroup;
import dev.weir.storage.ObjectStore;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gRPC implementation of MetaService. It trusts its callers: gateways and web servers have
 * already authenticated the users that they act for. Thread-safe; calls block.
 */
public final class MetaServiceEndpoint extends MetaServiceGrpc.MetaServiceImplBase {
  private static final Logger LOG = LoggerFactory.getLogger(MetaServiceEndpoint.class);

  private final SignInService signIn;
  private final RelationLookup resolver;
  private final PrincipalStore principals;
  private final TokenStore tokens;
  private final RoleStore roles;
  private final PolicyChecks policies;

  private final ComputeNodeStore nodes;
  private final SettingsStore settings;
  private final DroppedTableStore dropped;
  private final ScopeStore scopes;
  private final SqlTransactionStore transactions;
  private final MetaGroup group;
  private final ObjectStore store;

  public MetaServiceEndpoint(
      SignInService signIn,
      RelationLookup resolver,
      PrincipalStore principals,
      TokenStore tokens,
      RoleStore roles,
      PolicyChecks policies,
      ComputeNodeStore nodes,
      SettingsStore settings,
      DroppedTableStore dropped,
      ScopeStore scopes,
      SqlTransactionStore transactions,
      MetaGroup group,
      ObjectStore store) {
    this.signIn = signIn;
    this.resolver = resolver;
    this.principals = principals;
    this.tokens = tokens;
    this.roles = roles;
    this.policies = policies;

    this.nodes = nodes;
    this.settings = settings;
    this.dropped = dropped;
    this.scopes = scopes;
    this.transactions = transactions;
    this.group = group;
    this.store = store;
  }

  private static <T> void respond(StreamObserver<T> out, Supplier<T> call) {
    T response;
    try {
      response = call.get();
    } catch (WeirException e) {
      // Clients would otherwise retry until their deadline, and then report that meta is down.
      boolean external = e.getCause() instanceof ProviderOutage;
      out.onError(external ? MetaErrors.toStatusWithoutRetry(e) : MetaErrors.toStatus(e));
      return;
    } catch (RuntimeException e) {
      LOG.error("meta service call failed", e);
      out.onError(
          MetaErrors.toStatus(
              new WeirException(
                  ErrorCode.INTERNAL,
                  "internal error in the meta service",
                  "See the meta node's log for details.")));
      return;
    }
    out.onNext(response);
    out.onCompleted();
  }

  @Override
  public void authenticate(AuthenticateRequest request, StreamObserver<Principal> out) {
    respond(out, () -> signIn.authenticate(request.getToken()));
  }

  @Override
  public void beginSignIn(BeginSignInRequest request, StreamObserver<BeginSignInResponse> out) {
    respond(out, () -> signIn.begin(request));
  }

  @Override
  public void completeSignIn(
      CompleteSignInRequest request, StreamObserver<CreateTokenResponse> out) {
    respond(out, () -> signIn.complete(request));
  }

  @Override
  public void resolve(ResolveRequest request, StreamObserver<ResolveResponse> out) {
    respond(out, () -> resolver.resolve(request));
  }

  @Override
  public void listRelations(
      ListRelationsRequest request, StreamObserver<ListRelationsResponse> out) {
    respond(out, () -> resolver.list(request));
  }

  @Override
  public void dropRelations(
      DropRelationsRequest request, StreamObserver<DropRelationsResponse> out) {
    respond(out, () -> ScopeStore.isScoped(request) ? scopes.drop(request) : dropped.drop(request));
  }

  @Override
  public void listDroppedTables(
      ListDroppedTablesRequest request, StreamObserver<ListDroppedTablesResponse> out) {
    respond(out, () -> dropped.list(request));
  }

  @Override
  public void undropTable(DroppedTableRequest request, StreamObserver<UndropTableResponse> out) {
    respond(out, () -> dropped.undrop(request));
  }

  @Override
  public void purgeDroppedTable(
      DroppedTableRequest request, StreamObserver<PurgeDroppedTableResponse> out) {
    respond(out, () -> dropped.purge(request));
  }

  @Override
  public void beginTransaction(Scope request, StreamObserver<BeginTransactionResponse> out) {
    respond(
        out,
        () ->
            BeginTransactionResponse.newBuilder()
                .setTransaction(transactions.begin(request))
                .build());
  }

  @Override
  public void renewScope(Scope request, StreamObserver<RenewScopeResponse> out) {
    respond(out, () -> scopes.renew(request));
  }

  @Override
  public void loadPointer(LoadPointerRequest request, StreamObserver<LoadPointerResponse> out) {
    respond(out, () -> scopes.load(request));
  }

  @Override
  public void stageChange(StageChangeRequest request, StreamObserver<StageChangeResponse> out) {
    respond(out, () -> scopes.stage(request));
  }

  @Override
  public void addTransactionNote(
      AddTransactionNoteRequest request, StreamObserver<AddTransactionNoteResponse> out) {
    respond(
        out,
        () ->
            AddTransactionNoteResponse.newBuilder()
                .setLineageOmitted(transactions.addNote(request))
                .build());
  }

  @Override
  public void prepareTransaction(Scope request, StreamObserver<PreparedTransaction> out) {
    respond(out, () -> transactions.prepare(request));
  }

  @Override
  public void listTransactionSnapshots(
      ListTransactionSnapshotsRequest request,
      StreamObserver<ListTransactionSnapshotsResponse> out) {
    respond(out, () -> transactions.listSnapshots(request.getTableUuid()));
  }

  @Override
  public void commitTransaction(
      CommitTransactionRequest request, StreamObserver<CommitTransactionResponse> out) {
    respond(
        out,
        () ->
            CommitTransactionResponse.newBuilder()
                .setCommitted(transactions.commit(request))
                .build());
  }

  @Override
  public void rollbackTransaction(Scope request, StreamObserver<RollbackTransactionResponse> out) {
    respond(out, () -> transactions.rollback(request));
  }

  @Override
  public void discardTemporaryTables(
      Scope request, StreamObserver<DiscardTemporaryTablesResponse> out) {
    respond(out, () -> scopes.discardTemporaryTables(request));
  }

  @Override
  public void loadPreparedSql(LoadPreparedSqlRequest request, StreamObserver<PreparedSql> out) {
    respond(out, () -> scopes.loadPrepared(request));
  }

  @Override
  public void changePreparedSql(
      ChangePreparedSqlRequest request, StreamObserver<ChangePreparedSqlResponse> out) {
    respond(out, () -> scopes.changePrepared(request));
  }

  @Override
  public void putPrincipal(PutPrincipalRequest request, StreamObserver<Principal> out) {
    respond(out, () -> principals.put(request.getPrincipal(), request.getOnlyNew()));
  }

  @Override
  public void changePrincipal(ChangePrincipalRequest request, StreamObserver<Principal> out) {
    respond(out, () -> principals.change(request));
  }

  @Override
  public void deletePrincipal(
      DeletePrincipalRequest request, StreamObserver<DeletePrincipalResponse> out) {
    respond(
        out,
        () -> {
          principals.delete(request.getTenant(), request.getName());
          return DeletePrincipalResponse.getDefaultInstance();
        });
  }

  @Override
  public void listPrincipals(
      ListPrincipalsRequest request, StreamObserver<ListPrincipalsResponse> out) {
    respond(
        out,
        () -> {
          ListPrincipalsResponse.Builder response = ListPrincipalsResponse.newBuilder();
          if (request.getName().isEmpty()) {
            response
                .addAllPrincipals(principals.list(request.getTenant()))
                .addAllFormerNames(principals.listFormerNames(request.getTenant()));
          } else {
            principals
                .find(request.getTenant(), request.getName())
                .ifPresent(response::addPrincipals);
          }
          return response.build();
        });
  }

  @Override
  public void createToken(CreateTokenRequest request, StreamObserver<CreateTokenResponse> out) {
    respond(out, () -> tokens.createToken(signIn.limit(request)));
  }

  @Override
  public void revokeToken(RevokeTokenRequest request, StreamObserver<RevokeTokenResponse> out) {
    respond(
        out,
        () -> {
          tokens.revokeToken(request.getTenant(), request.getTokenId(), request.getCallerTokenId());
          return RevokeTokenResponse.getDefaultInstance();
        });
  }

  @Override
  public void listTokens(ListTokensRequest request, StreamObserver<ListTokensResponse> out) {
    respond(
        out,
        () ->
            ListTokensResponse.newBuilder()
                .addAllTokens(tokens.listTokens(request.getTenant()))
                .build());
  }

  @Override
  public void putRole(Role request, StreamObserver<Role> out) {
    respond(out, () -> roles.put(request));
  }

  @Override
  public void createRole(Role request, StreamObserver<Role> out) {
    respond(out, () -> roles.create(request));
  }

  @Override
  public void changeRole(ChangeRoleRequest request, StreamObserver<Role> out) {
    respond(out, () -> roles.change(request));
  }

  @Override
  public void deleteRole(DeleteRoleRequest request, StreamObserver<DeleteRoleResponse> out) {
    respond(
        out,
        () -> {
          roles.delete(request.getTenant(), request.getName());
          return DeleteRoleResponse.getDefaultInstance();
        });
  }

  @Override
  public void listRoles(ListRolesRequest request, StreamObserver<ListRolesResponse> out) {
    respond(
        out,
        () ->
            ListRolesResponse.newBuilder()
                .addAllRoles(roles.list(request.getTenant()))
                .putAllNextIds(roles.listNextIds(request.getTenant()))
                .build());
  }

  @Override
  public void listClosedTables(
      ListClosedTablesRequest request, StreamObserver<ListClosedTablesResponse> out) {
    respond(out, () -> policies.listClosed(request));
  }

  @Override
  public void authorizeRename(ResolveRequest request, StreamObserver<AuthorizeRenameResponse> out) {
    respond(out, () -> policies.authorizeRename(request));
  }

  @Override
  public void renewNode(RenewNodeRequest request, StreamObserver<RenewNodeResponse> out) {
    respond(
        out,
        () -> {
          nodes.renew(request);
          return RenewNodeResponse.getDefaultInstance();
        });
  }

  @Override
  public void listNodes(ListNodesRequest request, StreamObserver<ListNodesResponse> out) {
    respond(
        out,
        () ->
            ListNodesResponse.newBuilder()
                .addAllNodes(nodes.list(request.getCluster(), request.getVersion()))
                .build());
  }

  @Override
  public void drainNodes(DrainNodesRequest request, StreamObserver<DrainNodesResponse> out) {
    respond(
        out,
        () -> {
          nodes.drain(request.getCluster(), request.getIdsList());
          return DrainNodesResponse.getDefaultInstance();
        });
  }

  @Override
  public void putWarehouseSettings(
      WarehouseSettings request, StreamObserver<PutWarehouseSettingsResponse> out) {
    respond(
        out,
        () -> PutWarehouseSettingsResponse.newBuilder().setChanged(settings.put(request)).build());
  }

  @Override
  public void getWarehouseSettings(
      GetWarehouseSettingsRequest request, StreamObserver<WarehouseSettings> out) {
    respond(out, settings::load);
  }

  @Override
  public void getStatus(GetStatusRequest request, StreamObserver<MetaStatus> out) {
    respond(out, () -> MemberMessages.status(group.status(), store.capabilities()));
  }

  @Override
  public void changeMembers(ChangeMembersRequest request, StreamObserver<MetaStatus> out) {
    respond(
        out,
        () -> {
          group.changeMembers(
              MemberMessages.members(request), MemberMessages.timeoutMillis(request));
          return MemberMessages.status(group.status(), store.capabilities());
        });
  }
}
