package dev.weir.meta.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.NameFilter;
import dev.weir.contracts.meta.v1.AuthenticateRequest;
import dev.weir.contracts.meta.v1.ChangeMembersRequest;
import dev.weir.contracts.meta.v1.ChangePrincipalRequest;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.meta.v1.CreateTokenRequest;
import dev.weir.contracts.meta.v1.CreateTokenResponse;
import dev.weir.contracts.meta.v1.DeletePrincipalRequest;
import dev.weir.contracts.meta.v1.DrainNodesRequest;
import dev.weir.contracts.meta.v1.GetStatusRequest;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.ListNodesRequest;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.ListRelationsRequest;
import dev.weir.contracts.meta.v1.ListRolesRequest;
import dev.weir.contracts.meta.v1.ListTokensRequest;
import dev.weir.contracts.meta.v1.Member;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.PutPrincipalRequest;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.RenewNodeRequest;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.ResolveResponse;
import dev.weir.contracts.meta.v1.RevokeTokenRequest;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.contracts.meta.v1.TokenInfo;
import dev.weir.meta.TestingMeta;
import dev.weir.meta.rest.TestingCalls;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetaServiceIT {
  private static final AtomicReference<Instant> NOW = new AtomicReference<>(Instant.now());

  @TempDir static Path folder;
  private static TestingMeta meta;
  private static ManagedChannel channel;
  private static MetaServiceGrpc.MetaServiceBlockingStub service;
  private String ada;

  @BeforeAll
  static void startNode() {
    meta = TestingMeta.start(folder, new SettableClock(), new MetaConfig.Listen("127.0.0.1", 0));
    // Use the network, so that errors are serialized as they are in a cluster.
    channel =
        NettyChannelBuilder.forAddress("127.0.0.1", meta.node().grpcPort().orElseThrow())
            .usePlaintext()
            .build();
    service = MetaServiceGrpc.newBlockingStub(channel);
    new TestingCalls(meta.node(), "default", "admin").createTable("default", "orders");
  }

  @AfterAll
  static void stopNode() {
    channel.shutdownNow();
    meta.close();
  }

  @BeforeEach
  void createPrincipal() {
    ada = "ada-" + UUID.randomUUID();
    service.putPrincipal(
        PutPrincipalRequest.newBuilder()
            .setPrincipal(
                Principal.newBuilder().setTenant("default").setName(ada).setDisplayName("Ada"))
            .build());
  }

  @Test
  void shouldAuthenticateAPrincipalByItsToken() {
    CreateTokenResponse token = token(0);

    Principal principal = authenticate(token.getToken());

    assertThat(principal.getName()).isEqualTo(ada);
    assertThat(principal.getDisplayName()).isEqualTo("Ada");
    assertThat(principal.getAdmin()).isFalse();
    assertThat(token.getToken()).startsWith("weir_");
  }

  @Test
  void shouldRefuseATokenThatHasExpired() {
    CreateTokenResponse token = token(60);
    authenticate(token.getToken());

    NOW.updateAndGet(now -> now.plus(Duration.ofSeconds(60)));

    assertFails(() -> authenticate(token.getToken()), ErrorCode.UNAUTHENTICATED);
  }

  @Test
  void shouldReportATokensExpiryAndDeleteItAfterwards() {
    // Given a token that expires in an hour
    CreateTokenResponse expiring = token(3_600);
    CreateTokenResponse lasting = token(0);
    assertThat(expiring.getExpiresEpochMillis() - expiring.getCreatedEpochMillis())
        .isEqualTo(3_600_000);
    assertThat(lasting.getExpiresEpochMillis()).isZero();

    // When the hour has passed and another token is created
    NOW.updateAndGet(now -> now.plus(Duration.ofHours(1)));
    assertThat(ids()).contains(expiring.getTokenId());
    CreateTokenResponse next = token(60);

    // Then
    assertThat(ids())
        .contains(lasting.getTokenId(), next.getTokenId())
        .doesNotContain(expiring.getTokenId());
    assertThat(authenticate(lasting.getToken()).getName()).isEqualTo(ada);
  }

  @Test
  void shouldLimitTheTokensOfAPrincipalButNotThoseOfOthers() {
    // Given
    for (int i = 0; i < TokenStore.TOKENS_PER_PRINCIPAL_MAX; i++) {
      token(i == 0 ? 60 : 0);
    }

    // Then
    assertFails(() -> token(0), ErrorCode.BAD_REQUEST);
    service.createToken(
        CreateTokenRequest.newBuilder().setTenant("default").setPrincipal("admin").build());

    // When one token has expired
    NOW.updateAndGet(now -> now.plus(Duration.ofMinutes(1)));

    // Then another token can be created
    token(0);
    assertFails(() -> token(0), ErrorCode.BAD_REQUEST);
    service.deletePrincipal(
        DeletePrincipalRequest.newBuilder().setTenant("default").setName(ada).build());
  }

  private static List<String> ids() {
    return service
        .listTokens(ListTokensRequest.newBuilder().setTenant("default").build())
        .getTokensList()
        .stream()
        .map(TokenInfo::getTokenId)
        .toList();
  }

  @Test
  void shouldRejectARevokedTokenImmediately() {
    // Given a token that is in the cache
    CreateTokenResponse token = token(0);
    authenticate(token.getToken());

    // When
    service.revokeToken(
        RevokeTokenRequest.newBuilder()
            .setTenant("default")
            .setTokenId(token.getTokenId())
            .build());

    // Then
    assertFails(() -> authenticate(token.getToken()), ErrorCode.UNAUTHENTICATED);
    assertFails(() -> authenticate("weir_made-up"), ErrorCode.UNAUTHENTICATED);
  }

  @Test
  void shouldRevokeTokensWhenTheirPrincipalIsDeleted() {
    CreateTokenResponse token = token(0);
    putRole("readers-" + ada, select("default", ""));

    service.deletePrincipal(
        DeletePrincipalRequest.newBuilder().setTenant("default").setName(ada).build());
    createAgain();

    assertFails(() -> authenticate(token.getToken()), ErrorCode.UNAUTHENTICATED);
    assertThat(
            service
                .listRoles(ListRolesRequest.newBuilder().setTenant("default").build())
                .getRolesList())
        .noneMatch(role -> role.getMembersList().contains(ada));
  }

  private void createAgain() {
    service.putPrincipal(
        PutPrincipalRequest.newBuilder()
            .setPrincipal(Principal.newBuilder().setTenant("default").setName(ada))
            .build());
  }

  @Test
  void shouldOmitSecretsWhenListingTokens() {
    CreateTokenResponse token = token(0);

    String listed =
        service.listTokens(ListTokensRequest.newBuilder().setTenant("default").build()).toString();

    assertThat(listed).contains(token.getTokenId()).doesNotContain(token.getToken());
  }

  @Test
  void shouldResolveWithTheCombinedPolicyOfAllRoles() {
    // Given
    putRole("europe-" + ada, select("default.orders", "region = 'EU'"));
    putRole("us-" + ada, select("default", "region = 'US'"));

    // When
    ResolveResponse before = resolve("orders", "none");
    Relation orders = before.getRelations(0);

    // Then
    assertThat(orders.getKind()).isEqualTo(RelationKind.TABLE);
    assertThat(orders.hasSnapshotId()).isFalse();
    assertThat(orders.getPolicy().getPrivilegesList()).containsExactly(Privilege.SELECT);
    assertThat(orders.getPolicy().getRowFiltersList())
        .containsExactly("region = 'EU'", "region = 'US'");
    assertThat(before.getRelations(1).getKind()).isEqualTo(RelationKind.RELATION_KIND_UNSPECIFIED);
    assertThat(before.getRelations(1).getPolicy().getPrivilegesList()).isEmpty();
    assertThat(before.getRelations(1).getPolicy().getHash()).isNotEmpty();

    // And the policy hash changes when the policy does, and the version changes with the write
    putRole("us-" + ada, select("default", ""));
    ResolveResponse after = resolve("orders", "none");
    assertThat(after.getRelations(0).getPolicy().getRowFiltersList()).isEmpty();
    assertThat(after.getRelations(0).getPolicy().getHash())
        .isNotEqualTo(orders.getPolicy().getHash());
    assertThat(after.getVersion()).isGreaterThan(before.getVersion());
    assertThat(authenticate(token(0).getToken()).getRolesList())
        .containsExactly("europe-" + ada, "us-" + ada);
  }

  @Test
  void shouldHideATableThatIsNotGranted() {
    assertThat(resolve("orders").getRelations(0).getKind())
        .isEqualTo(RelationKind.RELATION_KIND_UNSPECIFIED);
    assertThat(listed()).isEmpty();

    putRole("readers-" + ada, select("default.orders", ""));

    assertThat(listed()).hasSize(1);
    assertThat(resolve("orders").getRelations(0).getUuid()).isNotEmpty();
  }

  @Test
  void shouldListOnlyTheVisibleRelationsThatAFilterSelects() {
    NameFilter both = new NameFilter(Set.of("orders"), Set.of("or_er_"));
    assertThat(listed(both)).isEmpty();

    putRole("readers-" + ada, select("default.orders", ""));

    assertThat(listed(both)).containsExactly("orders");
    assertThat(listed(new NameFilter(Set.of("orders"), Set.of()))).containsExactly("orders");
    assertThat(listed(new NameFilter(Set.of(), Set.of("_rders")))).containsExactly("orders");
    assertThat(listed(new NameFilter(Set.of("order_"), Set.of("orde_")))).isEmpty();
    assertThat(listed(new NameFilter(Set.of(), Set.of()))).isEmpty();
  }

  @Test
  void shouldRejectInvalidGrants() {
    Grant.Builder noPrivilege = Grant.newBuilder().setObject("default");
    Grant.Builder filterWithoutSelect =
        Grant.newBuilder()
            .setObject("default")
            .addPrivileges(Privilege.UPDATE)
            .setRowFilter("a = 1");
    Grant.Builder malformed = select("default..orders", "");

    assertFails(() -> putRole("r", noPrivilege), ErrorCode.BAD_REQUEST);
    assertFails(() -> putRole("r", filterWithoutSelect), ErrorCode.BAD_REQUEST);
    assertFails(() -> putRole("r", malformed), ErrorCode.BAD_REQUEST);
  }

  @Test
  void shouldSetMembershipOnlyThroughRoles() {
    putRole("readers-" + ada, select("default", ""));
    Principal asAnswered = authenticate(token(0).getToken());

    assertThat(put(asAnswered.toBuilder().setDisplayName("Ada L.").build()).getRolesList())
        .containsExactly("readers-" + ada);
    assertFails(() -> put(asAnswered.toBuilder().addRoles("zz").build()), ErrorCode.BAD_REQUEST);
  }

  private static Principal put(Principal principal) {
    return service.putPrincipal(PutPrincipalRequest.newBuilder().setPrincipal(principal).build());
  }

  @Test
  void shouldReportMissingObjects() {
    assertFails(
        () ->
            service.createToken(
                CreateTokenRequest.newBuilder()
                    .setTenant("default")
                    .setPrincipal("nobody")
                    .build()),
        ErrorCode.RESOURCE_NOT_FOUND);
    assertFails(
        () -> put(Principal.newBuilder().setTenant("none").setName("x").build()),
        ErrorCode.RESOURCE_NOT_FOUND);
    assertFails(
        () ->
            service.resolve(
                ResolveRequest.newBuilder().setTenant("default").setPrincipal("nobody").build()),
        ErrorCode.UNAUTHENTICATED);
  }

  @Test
  void shouldListTheNodesOfACluster() {
    ComputeNode.Builder node =
        ComputeNode.newBuilder().setCluster(ada).setId("n").setHost("h").setPort(7440);
    RenewNodeRequest renewal =
        RenewNodeRequest.newBuilder().setNode(node.setAccepting(true)).setTtlMillis(60_000).build();
    assertThat(service.renewNode(renewal)).isNotNull();
    assertThat(
            service.drainNodes(DrainNodesRequest.newBuilder().setCluster(ada).addIds("n").build()))
        .isNotNull();

    assertThat(
            service.listNodes(ListNodesRequest.newBuilder().setCluster(ada).build()).getNodesList())
        .singleElement()
        .matches(listed -> listed.getPort() == 7440 && !listed.getAccepting());
    assertFails(
        () -> service.renewNode(renewal.toBuilder().setNode(node.setPort(0)).build()),
        ErrorCode.BAD_REQUEST);
  }

  @Test
  void shouldReportItsStatus() {
    assertThat(service.getStatus(GetStatusRequest.getDefaultInstance()).getLeaderId())
        .isEqualTo("meta-0");
    assertThat(
            service
                .listPrincipals(ListPrincipalsRequest.newBuilder().setTenant("default").build())
                .getPrincipalsList())
        .anyMatch(principal -> principal.getName().equals(ada))
        .anyMatch(Principal::getAdmin);
  }

  @Test
  void shouldRefuseToChangeMembersInStandaloneMode() {
    ChangeMembersRequest.Builder three = ChangeMembersRequest.newBuilder();
    for (String id : List.of("meta-0", "meta-1", "meta-2")) {
      three.addMembers(Member.newBuilder().setId(id).setHost("127.0.0.1").setPort(7000));
    }

    assertFails(() -> service.changeMembers(three.build()), ErrorCode.BAD_REQUEST);
    assertFails(
        () -> service.changeMembers(three.clone().removeMembers(0).build()), ErrorCode.BAD_REQUEST);
    assertFails(
        () ->
            service.changeMembers(
                three.clone().setMembers(0, Member.newBuilder().setId("meta-0")).build()),
        ErrorCode.BAD_REQUEST);
    assertThat(service.getStatus(GetStatusRequest.getDefaultInstance()).getPeerIdsList())
        .containsExactly("meta-0");
  }

  private static void assertFails(ThrowingCallable call, ErrorCode code) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            failure -> {
              WeirException known = MetaErrors.fromStatus(failure);
              assertThat(known.code()).isEqualTo(code);
              assertThat(known).hasMessageNotContaining("weir_");
            });
  }

  private CreateTokenResponse token(long lifetimeSeconds) {
    return service.createToken(
        CreateTokenRequest.newBuilder()
            .setTenant("default")
            .setPrincipal(ada)
            .setLifetimeSeconds(lifetimeSeconds)
            .setLabel("laptop")
            .build());
  }

  private static Principal authenticate(String token) {
    return service.authenticate(AuthenticateRequest.newBuilder().setToken(token).build());
  }

  private void putRole(String name, Grant.Builder grant) {
    service.putRole(
        Role.newBuilder()
            .setTenant("default")
            .setName(name)
            .addMembers(ada)
            .addGrants(grant)
            .build());
  }

  private static Grant.Builder select(String object, String filter) {
    return Grant.newBuilder()
        .setObject(object)
        .addPrivileges(Privilege.SELECT)
        .setRowFilter(filter);
  }

  private List<String> listed(NameFilter filter) {
    ListRelationsRequest.Builder request =
        ListRelationsRequest.newBuilder().setTenant("default").setPrincipal(ada);
    return service.listRelations(filter.addTo(request).build()).getRelationsList().stream()
        .map(relation -> relation.getName().getName())
        .toList();
  }

  private ResolveResponse resolve(String... names) {
    ResolveRequest.Builder request =
        ResolveRequest.newBuilder().setTenant("default").setPrincipal(ada);
    for (String name : names) {
      request.addNames(TableName.newBuilder().addNamespace("default").setName(name));
    }
    return service.resolve(request.build());
  }

  private List<Relation> listed() {
    return service
        .listRelations(
            ListRelationsRequest.newBuilder().setTenant("default").setPrincipal(ada).build())
        .getRelationsList();
  }

  private static final class SettableClock extends Clock {
    @Override
    public ZoneOffset getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }

    @Override
    public Instant instant() {
      return NOW.get();
    }
  }

  @Test
  void shouldKeepAnAdministratorUnderConcurrentChanges() throws Exception {
    List<String> admins = List.of("admin", "second", "third");
    for (int round = 0; round < 10; round++) {
      admins.forEach(name -> service.putPrincipal(administrator(name)));
      ChangePrincipalRequest.Builder change =
          ChangePrincipalRequest.newBuilder().setTenant("default");
      ChangePrincipalRequest demote = change.clone().setName("admin").setAdmin(false).build();
      ChangePrincipalRequest disable = change.clone().setName("second").setDisabled(true).build();
      DeletePrincipalRequest drop =
          DeletePrincipalRequest.newBuilder().setTenant("default").setName("third").build();
      List<Callable<Object>> changes =
          List.of(
              () -> service.changePrincipal(demote),
              () -> service.changePrincipal(disable),
              () -> service.deletePrincipal(drop));

      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        assertThat(threads.invokeAll(changes))
            .filteredOn(result -> result.state() == Future.State.FAILED)
            .singleElement()
            .satisfies(
                result ->
                    assertThat(result.exceptionNow()).hasMessageContaining("last administrator"));
      } finally {
        service.putPrincipal(administrator("admin"));
      }
    }
  }

  private static PutPrincipalRequest administrator(String name) {
    return PutPrincipalRequest.newBuilder()
        .setPrincipal(
            Principal.newBuilder()
                .setTenant("default")
                .setName(name)
                .setDisplayName(name)
                .setAdmin(true))
        .build();
  }
}
