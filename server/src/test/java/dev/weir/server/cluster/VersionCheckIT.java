package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.component.GatewayDraining;
import dev.weir.contracts.component.VersionCheck;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.engine.v1.ComputeServiceGrpc;
import dev.weir.contracts.engine.v1.Task;
import dev.weir.contracts.meta.v1.ListNodesRequest;
import dev.weir.contracts.meta.v1.RenewNodeRequest;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.v1.QueryDocument;
import dev.weir.contracts.query.v1.QueryDoorGrpc;
import dev.weir.contracts.query.v1.QueryName;
import dev.weir.contracts.query.v1.StatementRequest;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.protocol.grpc.GatewayRpcServer;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.web.remote.GatewayPods;
import dev.weir.web.remote.RemoteGateway;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.StatusException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Components of two versions, as in a rolling upgrade. Plain gRPC stubs and servers act as release
 * 0.2.0, which sends no version and checks none.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VersionCheckIT {
  private static final ComponentToken TOKEN = ComponentToken.of(TestingCluster.TOKEN);

  private final List<ManagedChannel> channels = new ArrayList<>();
  private final AtomicInteger oldSubmissions = new AtomicInteger();
  private TestingCluster cluster;
  private GatewayRpcServer gateway;
  private Server old;

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    cluster = new TestingCluster(root);
    gateway =
        GatewayRpcServer.open(
            new MetaConfig.Listen("127.0.0.1", 0), TOKEN, cluster.sql(), null, null);
    old =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(
                new QueryDoorGrpc.QueryDoorImplBase() {
                  @Override
                  public void submit(StatementRequest request, StreamObserver<QueryDocument> out) {
                    oldSubmissions.incrementAndGet();
                    out.onCompleted();
                  }
                })
            .build()
            .start();
  }

  @AfterAll
  void stop() throws Exception {
    channels.forEach(ManagedChannel::shutdownNow);
    old.shutdownNow();
    gateway.close();
    cluster.close();
  }

  @Test
  void shouldSendStatementsOnlyToNodesOfTheGatewaysVersion() throws Exception {
    // Given a node without a version
    RenewNodeRequest.Builder lease = RenewNodeRequest.newBuilder().setTtlMillis(60_000);
    lease
        .getNodeBuilder()
        .setId("old")
        .setCluster("default")
        .setHost("127.0.0.1")
        .setPort(old.getPort())
        .setAccepting(true);
    var unused = cluster.meta().renewNode(lease.build());

    // When
    QueryHandle query = cluster.sql().submit(TestingQueryRunner.request("FROM range(3)"));

    // Then it waits for a node of its version, and each gateway sees its own node
    await(() -> cluster.held("default") == 1);
    try (ComputeNode node = cluster.compute("new")) {
      assertThat(query.await().state()).isEqualTo(QueryState.SUCCEEDED);
      assertThat(accepting(VersionCheck.VERSION)).containsExactly("new");
      assertThat(accepting("")).containsExactly("old");
      assertThatThrownBy(
              () ->
                  ComputeServiceGrpc.newBlockingV2Stub(oldClient(node.port()))
                      .run(Task.newBuilder().setSql("SELECT 1").build())
                      .read())
          .isInstanceOfSatisfying(
              StatusException.class, e -> assertThat(VersionCheck.isCauseOf(e)).isTrue());
    }
  }

  @Test
  void shouldHoldARequestUntilAGatewayHasTheWebServersVersion() throws Exception {
    List<String> ready = new CopyOnWriteArrayList<>(List.of("127.0.0.1:" + old.getPort()));
    AtomicInteger lookups = new AtomicInteger();
    try (GatewayPods pods =
        new GatewayPods(
            () -> {
              lookups.incrementAndGet();
              return ready;
            },
            List::of,
            VersionCheckIT::channel,
            TOKEN)) {
      QueryGateway remote = new RemoteGateway(pods, Duration.ofMinutes(1));
      FutureTask<QueryHandle> request =
          new FutureTask<>(() -> remote.submit(TestingQueryRunner.request("SHOW TABLES")));
      Thread.ofVirtual().start(request);
      await(() -> lookups.get() > 1 || request.isDone());
      assertThat(request).isNotDone();

      ready.add("127.0.0.1:" + gateway.port());

      assertThat(request.get().await().state()).isEqualTo(QueryState.SUCCEEDED);
      assertThat(oldSubmissions).hasValue(0);
    }
  }

  @Test
  void shouldTellAnOldWebServerToTryTheNextGateway() {
    var client = QueryDoorGrpc.newBlockingV2Stub(oldClient(gateway.port()));

    assertThatThrownBy(() -> client.run(StatementRequest.newBuilder().setSql("SELECT 1").build()))
        .isInstanceOfSatisfying(
            StatusException.class, e -> assertThat(GatewayDraining.isCauseOf(e)).isTrue());
  }

  @Test
  void shouldServeAnAcceptedQueryToItsOwnerThroughAnOldWebServer() throws Exception {
    String id = cluster.run("SHOW TABLES").id();
    var client = QueryDoorGrpc.newBlockingV2Stub(oldClient(gateway.port()));

    assertThat(client.read(oldName(TestingQueryRunner.ADMIN.id(), id)).getJson().toStringUtf8())
        .contains("SHOW TABLES");
    assertThatThrownBy(() -> client.read(oldName("ada", id))).hasMessageContaining("not exist");
  }

  /** Encodes a request by the field numbers of release 0.2.0. */
  private static QueryName oldName(String user, String query) throws Exception {
    UnknownFieldSet caller =
        UnknownFieldSet.newBuilder()
            .addField(1, field(ByteString.copyFromUtf8("default")))
            .addField(2, field(ByteString.copyFromUtf8(user)))
            .addField(6, field(ByteString.copyFromUtf8(user)))
            .build();
    return QueryName.parseFrom(
        UnknownFieldSet.newBuilder()
            .addField(1, field(caller.toByteString()))
            .addField(2, field(ByteString.copyFromUtf8(query)))
            .build()
            .toByteString());
  }

  private static UnknownFieldSet.Field field(ByteString value) {
    return UnknownFieldSet.Field.newBuilder().addLengthDelimited(value).build();
  }

  private List<String> accepting(String version) {
    ListNodesRequest request =
        ListNodesRequest.newBuilder().setCluster("default").setVersion(version).build();
    return cluster.meta().listNodes(request).getNodesList().stream()
        .filter(node -> node.getAccepting())
        .map(node -> node.getId())
        .toList();
  }

  private Channel oldClient(int port) {
    channels.add(channel("127.0.0.1:" + port));
    return ClientInterceptors.intercept(channels.getLast(), TOKEN.clientInterceptor());
  }

  private static ManagedChannel channel(String address) {
    return Grpc.newChannelBuilder(address, InsecureChannelCredentials.create()).build();
  }
}
