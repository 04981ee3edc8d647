package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.meta.v1.AuthenticateRequest;
import dev.weir.contracts.meta.v1.GetWarehouseSettingsRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.meta.MemberId;
import dev.weir.meta.MemberRecovery;
import dev.weir.meta.MetaNode;
import dev.weir.operator.component.ComponentAddresses.HostPort;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.storage.folder.FolderObjectStore;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Runs real meta members in this JVM on loopback ports. Starts and stops one per replica of the
 * meta StatefulSet, as a kubelet would.
 */
final class TestingMetaGroup implements AutoCloseable {
  private static final int MEMBERS_MAX = 5;
  private static final long PAUSE_MILLIS = 200;

  private final KubernetesClient client;
  private final String namespace;
  private final String warehouse;
  private final Path folder;
  private final FolderObjectStore store;
  private final List<HostPort> services = new ArrayList<>();
  private final List<HostPort> logs = new ArrayList<>();
  private final Map<Integer, MetaNode> nodes = new HashMap<>();
  private final Map<Integer, String> pods = new HashMap<>();
  private final Set<Integer> down = new HashSet<>();
  private final Thread thread;
  private volatile boolean stopped;

  TestingMetaGroup(KubernetesClient client, String namespace, String warehouse, Path folder)
      throws IOException {
    this.client = client;
    this.namespace = namespace;
    this.warehouse = warehouse;
    this.folder = folder;
    this.store = FolderObjectStore.open(folder.resolve("objects"));
    for (int i = 0; i < MEMBERS_MAX; i++) {
      services.add(new HostPort("127.0.0.1", TestingPorts.findFree()));
      logs.add(new HostPort("127.0.0.1", TestingPorts.findFree()));
    }
    this.thread = Thread.ofPlatform().name("testing-catalog").start(this::run);
  }

  TestingAddresses addresses() {
    return new TestingAddresses(
        List.copyOf(services), List.copyOf(logs), URI.create("http://127.0.0.1:1"), List.of());
  }

  /** Returns the group's members as seen by the member with this ordinal. */
  synchronized List<String> peers(int ordinal) {
    MetaNode node = nodes.get(ordinal);
    return node == null ? List.of() : List.copyOf(node.status().peerIds());
  }

  /**
   * Returns whether the first member could pass its readiness probe, which no kubelet runs here.
   */
  synchronized boolean isBootstrapped() {
    return nodes.containsKey(0) && nodes.get(0).isBootstrapped();
  }

  /** Returns the settings that the operator has stored. */
  synchronized WarehouseSettings settings() {
    assertThat(nodes).containsKey(0);
    return MetaServiceGrpc.newBlockingStub(nodes.get(0).inProcessChannel())
        .getWarehouseSettings(GetWarehouseSettingsRequest.getDefaultInstance());
  }

  /** Returns whether the group accepts an API token. */
  synchronized boolean authenticates(String token) {
    try {
      return MetaServiceGrpc.newBlockingStub(nodes.get(0).inProcessChannel())
          .authenticate(AuthenticateRequest.newBuilder().setToken(token).build())
          .getAdmin();
    } catch (StatusRuntimeException rejected) {
      return false;
    }
  }

  /** Returns the number of running members. */
  synchronized int running() {
    return nodes.size();
  }

  /** Simulates the loss of a pod and its volume. A replacement starts immediately. */
  synchronized void loseDisk(int ordinal) throws IOException {
    nodes.remove(ordinal).close();
    Path disk = disk(ordinal);
    Files.move(disk, disk.resolveSibling(disk.getFileName() + "-lost-" + UUID.randomUUID()));
  }

  /** Stops a member but keeps its volume, until {@link #resume}. */
  synchronized void suspend(int ordinal) {
    down.add(ordinal);
    nodes.remove(ordinal).close();
  }

  synchronized void resume(int ordinal) {
    down.remove(ordinal);
  }

  private Path disk(int ordinal) {
    return folder.resolve("disk-" + ordinal);
  }

  private void run() {
    while (!stopped) {
      try {
        Thread.sleep(PAUSE_MILLIS);
        follow();
      } catch (KubernetesClientException e) {
        // the API server was slow or the fixture is closing; retry shortly
      } catch (InterruptedException e) {
        return;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private synchronized void follow() throws IOException {
    StatefulSet set =
        client.apps().statefulSets().inNamespace(namespace).withName(warehouse + "-meta").get();
    int desired = set == null ? 0 : set.getSpec().getReplicas();
    for (int ordinal = 0; ordinal < desired && !stopped; ordinal++) {
      Pod pod = client.pods().inNamespace(namespace).withName(warehouse + "-meta-" + ordinal).get();
      String uid = pod == null ? "" : pod.getMetadata().getUid();
      if (!uid.equals(pods.put(ordinal, uid)) && nodes.containsKey(ordinal)) {
        nodes.remove(ordinal).close();
      }
      if (pod != null && !nodes.containsKey(ordinal) && !down.contains(ordinal)) {
        nodes.put(ordinal, start(ordinal));
      }
    }
    for (int ordinal = desired; ordinal < MEMBERS_MAX; ordinal++) {
      MetaNode node = nodes.remove(ordinal);
      if (node != null) {
        node.close();
        if (isReleased(ordinal)) {
          Path disk = disk(ordinal);
          Files.move(disk, disk.resolveSibling(disk.getFileName() + "-gone-" + UUID.randomUUID()));
        }
      }
    }
  }

  /** Returns whether the member's claim was deleted, which takes effect once its pod is gone. */
  private boolean isReleased(int ordinal) {
    PersistentVolumeClaim claim =
        client
            .persistentVolumeClaims()
            .inNamespace(namespace)
            .withName(new WarehouseNames(namespace, warehouse).metaDisk(ordinal))
            .get();
    return claim == null || claim.getMetadata().getDeletionTimestamp() != null;
  }

  private MetaNode start(int ordinal) throws IOException {
    Path disk = disk(ordinal);
    WarehouseNames names = new WarehouseNames(namespace, warehouse);
    String pod = names.metaPod(ordinal);
    boolean founds =
        MemberRecovery.prepare(disk.resolve("meta"), pod, groupFile("recovery"))
            || groupFile("found").equals(pod);
    MetaConfig.Peer self =
        new MetaConfig.Peer(
            MemberId.of(disk.resolve("meta"), pod),
            logs.get(ordinal).host(),
            logs.get(ordinal).port());
    return MetaNode.start(
        new MetaConfig(
            self,
            null,
            founds ? List.of(self) : List.of(),
            disk.resolve("meta"),
            "warehouse",
            new MetaConfig.Listen(
                services.get(ordinal).host(),
                services.get(ordinal).port(),
                null,
                TestingTls.onLoopback(client, names, names.metaName())),
            MetaConfig.SNAPSHOT_EVERY_ENTRIES_DEFAULT,
            MetaConfig.TIMEOUT_MILLIS_DEFAULT,
            MetaConfig.TIMEOUT_MILLIS_DEFAULT,
            0,
            MetaConfig.Bootstrap.standard("weir_token-of-the-test-administrator")),
        store);
  }

  private String groupFile(String name) {
    ConfigMap group =
        client.configMaps().inNamespace(namespace).withName(warehouse + "-meta-group").get();
    return group.getData().getOrDefault(name, "");
  }

  @Override
  public void close() throws InterruptedException {
    stopped = true;
    thread.interrupt();
    thread.join();
    synchronized (this) {
      nodes.values().forEach(MetaNode::close);
    }
    store.close();
  }
}
