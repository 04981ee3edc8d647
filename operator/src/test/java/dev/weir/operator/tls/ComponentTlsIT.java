package dev.weir.operator.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.TlsDirectory;
import dev.weir.contracts.component.TlsIdentity;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.GetStatusRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.meta.MetaNode;
import dev.weir.operator.runtime.Eventually;
import dev.weir.storage.folder.FolderObjectStore;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a three-member meta group whose gRPC and Raft servers load their certificates from
 * directories.
 */
class ComponentTlsIT {
  private static final String NAME = "weir-meta.data.svc";
  private static final int MEMBERS = 3;
  private static final Duration DAY = Duration.ofDays(1);

  private final CertificateAuthority first =
      CertificateAuthority.create("first", Instant.now(), DAY);
  private final CertificateAuthority second =
      CertificateAuthority.create("second", Instant.now(), DAY);
  private final List<ManagedChannel> channels = new ArrayList<>();
  private final Map<Integer, MetaNode> nodes = new HashMap<>();

  @TempDir Path folder;
  private FolderObjectStore store;
  private List<MetaConfig.Peer> peers;

  @BeforeEach
  void start() throws IOException {
    store = FolderObjectStore.open(folder.resolve("objects"));
    peers = new ArrayList<>();
    for (int i = 0; i < MEMBERS; i++) {
      peers.add(new MetaConfig.Peer("n" + i, "127.0.0.1", TestingPorts.findFree()));
      mount(i, first, first);
    }
    for (int i = 0; i < MEMBERS; i++) {
      start(i);
    }
  }

  @AfterEach
  void stop() {
    channels.forEach(ManagedChannel::shutdownNow);
    nodes.values().forEach(MetaNode::close);
    store.close();
  }

  private void start(int node) {
    ComponentTls tls = new ComponentTls(TlsDirectory.open(mounted(node)));
    nodes.put(
        node,
        MetaNode.start(
            new MetaConfig(
                peers.get(node),
                null,
                peers,
                folder.resolve("n" + node),
                "warehouse",
                new MetaConfig.Listen("127.0.0.1", 0, null, tls),
                MetaConfig.SNAPSHOT_EVERY_ENTRIES_DEFAULT,
                MetaConfig.TIMEOUT_MILLIS_DEFAULT,
                MetaConfig.TIMEOUT_MILLIS_DEFAULT,
                0,
                MetaConfig.Bootstrap.standard("weir_token-of-the-test-administrator")),
            store));
  }

  private Path mounted(int node) {
    return folder.resolve("tls-" + node);
  }

  private static TlsCredential issue(CertificateAuthority ca) {
    return ca.issue(
        new CertificateRequest(
            "meta",
            CertificateRequest.Usage.PEER,
            Set.of(NAME),
            Set.of("127.0.0.1"),
            Duration.ofHours(1)),
        Instant.now());
  }

  /**
   * Replaces a member's mounted files, as a kubelet does, with a certificate from {@code signing}
   * and the {@code trusted} CAs.
   */
  private void mount(int node, CertificateAuthority signing, CertificateAuthority... trusted)
      throws IOException {
    TlsCredential shown = issue(signing);
    Path mounted = Files.createDirectories(mounted(node));
    write(mounted, TlsDirectory.CA_CERTIFICATES, Pem.write(certificates(trusted)));
    write(mounted, TlsDirectory.CERTIFICATE, Pem.write(List.of(shown.certificate())));
    write(mounted, TlsDirectory.KEY, Pem.write(shown.key()));
  }

  private static void write(Path mounted, String name, String text) throws IOException {
    Path fresh = Files.writeString(mounted.resolve("." + name), text);
    Files.move(fresh, mounted.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  private static List<X509Certificate> certificates(CertificateAuthority... cas) {
    return List.of(cas).stream().map(one -> one.self().certificate()).toList();
  }

  private static ChannelCredentials client(
      CertificateAuthority signing, CertificateAuthority... trusted) {
    TlsCredential shown = issue(signing);
    TlsIdentity identity =
        new TlsIdentity(List.of(shown.certificate()), shown.key(), certificates(trusted));
    return ComponentTls.channelCredentials(new ComponentTls(() -> identity));
  }

  private ManagedChannel connect(int port, ChannelCredentials credentials, String name) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", port, credentials)
            .overrideAuthority(name)
            .build();
    channels.add(channel);
    return channel;
  }

  private int service(int node) {
    return nodes.get(node).grpcPort().orElseThrow();
  }

  private static String leader(ManagedChannel channel) {
    return MetaServiceGrpc.newBlockingStub(channel)
        .withDeadlineAfter(10, TimeUnit.SECONDS)
        .getStatus(GetStatusRequest.getDefaultInstance())
        .getLeaderId();
  }

  private void assertRejected(int port, ChannelCredentials credentials, String name) {
    ManagedChannel channel = connect(port, credentials, name);
    assertThatThrownBy(() -> leader(channel))
        .isInstanceOfSatisfying(
            StatusRuntimeException.class,
            e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE));
  }

  /**
   * Asserts that the group accepts a write, which proves that a majority communicates over Raft.
   */
  private void assertWrites(String tenant) throws Exception {
    Eventually.holds(
        () -> {
          for (MetaNode node : nodes.values()) {
            var unused =
                node.createTenant(new MetaConfig.Bootstrap(tenant, "admin", "default", null));
          }
        });
  }

  @Test
  void shouldAcceptOnlyCertificatesSignedByTheCa() throws Exception {
    assertWrites("before");
    ChannelCredentials component = client(first, first);
    var anonymous =
        TlsChannelCredentials.newBuilder()
            .trustManager(
                new ComponentTls(
                        () -> new TlsIdentity(List.of(), issue(first).key(), certificates(first)))
                    .trust())
            .build();

    for (int port : List.of(service(0), peers.getFirst().port())) {
      assertRejected(port, InsecureChannelCredentials.create(), NAME);
      assertRejected(port, anonymous, NAME);
      assertRejected(port, client(second, first), NAME);
      // The client does not trust the server.
      assertRejected(port, client(first, second), NAME);
      assertRejected(port, component, "weir-web.data.svc");
    }
    assertResponds(connect(service(0), component, NAME));
  }

  /** Asserts that the member responds. Retries, because the group may briefly have no leader. */
  private static void assertResponds(ManagedChannel channel) throws Exception {
    Eventually.holds(() -> assertThat(leader(channel)).isNotEmpty());
  }

  @Test
  void shouldReloadRenewedCertificatesAndANewCaWithoutARestart() throws Exception {
    assertWrites("before");
    ManagedChannel old = connect(service(0), client(first, first), NAME);
    assertResponds(old);
    assertRejected(service(0), client(second, first, second), NAME);

    // Distribute the new CA.
    mountAll(first, second, first);
    Eventually.holds(
        () ->
            assertThat(leader(connect(service(0), client(second, first, second), NAME)))
                .isNotEmpty());
    assertResponds(connect(service(0), client(first, first), NAME));

    // Switch to certificates signed by the new CA.
    mountAll(second, second, first);
    Eventually.holds(
        () -> assertThat(leader(connect(service(0), client(first, second), NAME))).isNotEmpty());
    assertRejected(service(0), client(first, first), NAME);
    assertWrites("between");

    // Remove the old CA.
    mountAll(second, second);
    Eventually.holds(() -> assertRejected(service(0), client(first, second), NAME));
    // This call uses a connection from before the CA rotation. The member that is restarted below
    // tests new connections.
    assertResponds(old);
    nodes.remove(1).close();
    start(1);
    assertWrites("after");
    Eventually.holds(() -> assertThat(nodes.get(1).status().leaderId()).isNotEmpty());
  }

  private void mountAll(CertificateAuthority signing, CertificateAuthority... trusted)
      throws IOException {
    for (int i = 0; i < MEMBERS; i++) {
      mount(i, signing, trusted);
    }
  }

  /**
   * The certificate, key and CA files are not replaced atomically, so a member can briefly see a
   * mix of old and new files.
   */
  @Test
  void shouldKeepTheOldIdentityWhileFilesArePartiallyReplaced() throws Exception {
    TlsDirectory mounted = TlsDirectory.open(mounted(0));
    TlsIdentity before = mounted.get();
    String key = Files.readString(mounted(0).resolve(TlsDirectory.KEY));
    mount(0, second, second);
    String next = Files.readString(mounted(0).resolve(TlsDirectory.KEY));
    write(mounted(0), TlsDirectory.KEY, key);
    TimeUnit.MILLISECONDS.sleep(1_100);

    assertThat(mounted.get()).isSameAs(before);

    write(mounted(0), TlsDirectory.KEY, next);
    Eventually.holds(
        () -> assertThat(mounted.get().caCertificates()).isEqualTo(certificates(second)));
  }

  @Test
  void shouldReportMissingFiles() {
    assertThatThrownBy(() -> TlsDirectory.open(folder.resolve("nowhere")))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_CONFIGURATION))
        .hasMessageContaining("nowhere");
  }
}
