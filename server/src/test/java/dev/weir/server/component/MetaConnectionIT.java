package dev.weir.server.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.MetaRetryPolicy;
import dev.weir.contracts.meta.v1.BeginSignInRequest;
import dev.weir.contracts.meta.v1.GetStatusRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.MetaStatus;
import dev.weir.contracts.meta.v1.OidcSettings;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.meta.MetaNode;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.config.ObjectStores;
import io.grpc.Server;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetaConnectionIT {
  private static final ComponentToken TOKEN = ComponentToken.of("0123456789abcdef0123456789abcdef");

  @TempDir Path folder;
  private ObjectStore store;

  @BeforeEach
  void openStore() {
    store = ObjectStores.open(StorageConfig.folder(folder.resolve("warehouse").toString()));
  }

  @AfterEach
  void closeStore() {
    store.close();
  }

  private MetaNode start(int port) {
    MetaConfig.Peer self = new MetaConfig.Peer("alone", "127.0.0.1", 0);
    return MetaNode.start(
        new MetaConfig(
            self,
            null,
            List.of(self),
            folder.resolve("meta"),
            "warehouse",
            new MetaConfig.Listen("127.0.0.1", port, TOKEN, null),
            MetaConfig.SNAPSHOT_EVERY_ENTRIES_DEFAULT,
            MetaConfig.TIMEOUT_MILLIS_DEFAULT,
            MetaConfig.TIMEOUT_MILLIS_DEFAULT,
            MetaConfig.DISK_RESERVE_BYTES_DEFAULT,
            MetaConfig.Bootstrap.standard("weir_0123456789abcdef0123456789abcdef")),
        store);
  }

  @Test
  void shouldRetryAReadUntilTheOnlyMemberIsBack() throws Exception {
    MetaNode before = start(0);
    int port = before.grpcPort().orElseThrow();
    try (ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor();
        MetaConnection link = MetaConnection.to("127.0.0.1:" + port, TOKEN, null)) {
      assertThat(getStatus(link).getLeaderId()).isNotEmpty();
      before.close();

      Future<MetaStatus> held = thread.submit(() -> getStatus(link));
      assertThat(held.isDone()).isFalse();

      try (MetaNode after = start(port)) {
        assertThat(held.get(1, TimeUnit.MINUTES).getLeaderId()).isNotEmpty();
        assertThat(after.grpcPort()).contains(port);
      }
    }
  }

  @Test
  void shouldReportTheCauseWhenNoMemberRecovers() {
    int port;
    try (MetaNode gone = start(0)) {
      port = gone.grpcPort().orElseThrow();
    }
    try (MetaConnection link =
        MetaConnection.to(
            "127.0.0.1:" + port, TOKEN, null, new MetaRetryPolicy(Duration.ofSeconds(1)))) {
      for (WeirException failure :
          List.of(failure(() -> getStatus(link)), failure(() -> change(link)))) {
        assertThat(failure.code()).isEqualTo(ErrorCode.UNAVAILABLE);
        assertThat(failure).hasMessage("the catalog did not respond within 1 s");
        assertThat(failure.hint()).contains("a majority of the meta nodes");
      }
    }
  }

  @Test
  void shouldReportAnOutageOfTheIdentityProviderWithoutRetrying() {
    try (MetaNode node = start(0);
        MetaConnection link =
            MetaConnection.to("127.0.0.1:" + node.grpcPort().orElseThrow(), TOKEN, null)) {
      OidcSettings.Builder provider =
          OidcSettings.newBuilder()
              .setIssuerUrl("http://127.0.0.1:" + TestingPorts.findFree())
              .setClientId("weir");
      link.stub().putWarehouseSettings(WarehouseSettings.newBuilder().setOidc(provider).build());
      BeginSignInRequest request =
          BeginSignInRequest.newBuilder().setRedirectUri("http://127.0.0.1/callback").build();

      WeirException failure = failure(() -> link.stub().beginSignIn(request));

      assertThat(failure.code()).isEqualTo(ErrorCode.UNAVAILABLE);
      assertThat(failure).hasMessageStartingWith("The identity provider");
    }
  }

  @Test
  void shouldNotClaimThatAWriteFailedWhenItsOutcomeIsUnknown() throws Exception {
    CountDownLatch changing = new CountDownLatch(2);
    Server silent = unresponsiveServer(changing);
    String target = "127.0.0.1:" + silent.getPort();
    try (ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor();
        MetaConnection brief =
            MetaConnection.to(target, TOKEN, null, new MetaRetryPolicy(Duration.ofSeconds(1)));
        MetaConnection patient = MetaConnection.to(target, TOKEN, null)) {
      assertThat(failure(() -> getStatus(brief)).code()).isEqualTo(ErrorCode.UNAVAILABLE);
      WeirException late = failure(() -> change(brief));
      Future<WeirException> broken = thread.submit(() -> failure(() -> change(patient)));
      assertThat(changing.await(1, TimeUnit.MINUTES)).isTrue();
      silent.shutdownNow();

      for (WeirException unknown : List.of(late, broken.get(1, TimeUnit.MINUTES))) {
        assertThat(unknown.code()).isEqualTo(ErrorCode.COMMIT_STATE_UNKNOWN);
        assertThat(unknown).hasMessageEndingWith("the outcome of PutRole is unknown");
        assertThat(unknown.hint())
            .isEqualTo("Check whether the change was applied before you retry.");
      }
    } finally {
      silent.shutdownNow();
    }
  }

  /** Starts a server that accepts calls but never responds. */
  private static Server unresponsiveServer(CountDownLatch changing) throws IOException {
    return NettyServerBuilder.forPort(0)
        .addService(
            new MetaServiceGrpc.MetaServiceImplBase() {
              @Override
              public void getStatus(
                  GetStatusRequest request, StreamObserver<MetaStatus> response) {}

              @Override
              public void putRole(Role request, StreamObserver<Role> response) {
                changing.countDown();
              }
            })
        .build()
        .start();
  }

  private static WeirException failure(ThrowingCallable call) {
    return MetaErrors.fromStatus(catchThrowableOfType(StatusRuntimeException.class, call));
  }

  private static Role change(MetaConnection link) {
    return link.stub().putRole(Role.getDefaultInstance());
  }

  private static MetaStatus getStatus(MetaConnection link) {
    return link.stub().getStatus(GetStatusRequest.getDefaultInstance());
  }
}
