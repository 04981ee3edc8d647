package dev.weir.operator.runtime;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Marks every pod in a namespace as running and ready, without running anything. The workload
 * controllers then count the pods, and the operator sees their counts.
 */
public final class TestingKubelet implements AutoCloseable {
  private static final long PAUSE_MILLIS = 100;

  private final KubernetesClient client;
  private final SharedIndexInformer<Pod> pods;
  private final Set<String> broken = ConcurrentHashMap.newKeySet();
  private final Map<String, String> addresses = new ConcurrentHashMap<>();
  private final AtomicInteger given = new AtomicInteger();
  private final Thread thread;
  private volatile boolean stopped;

  /** Starts marking the namespace's pods as ready immediately. */
  public TestingKubelet(KubernetesClient client, String namespace) {
    this.client = client;
    this.pods = client.pods().inNamespace(namespace).inform();
    this.thread = Thread.ofVirtual().name("testing-kubelet").start(this::run);
  }

  /** Marks pods whose name starts with the prefix as not ready from now on. */
  public void failPods(String prefix) {
    broken.add(prefix);
  }

  /** Reverts {@link #failPods}. */
  public void recoverPods(String prefix) {
    broken.remove(prefix);
  }

  private String next(String pod) {
    int number = given.incrementAndGet();
    return "10.1.%d.%d".formatted(number / 200, 1 + number % 200);
  }

  private void run() {
    while (!stopped) {
      try {
        Thread.sleep(PAUSE_MILLIS);
        pods.getStore().list().forEach(this::updateStatus);
      } catch (KubernetesClientException e) {
        // a pod was deleted or modified concurrently; retry shortly
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  private void updateStatus(Pod pod) {
    boolean ready = broken.stream().noneMatch(pod.getMetadata().getName()::startsWith);
    String status = ready ? "True" : "False";
    boolean reported =
        pod.getStatus().getConditions().stream()
            .anyMatch(
                condition ->
                    condition.getType().equals("Ready") && condition.getStatus().equals(status));
    if (reported || pod.getMetadata().getDeletionTimestamp() != null) {
      return;
    }
    var unused =
        client
            .resource(
                new PodBuilder(pod)
                    .editStatus()
                    .withPhase("Running")
                    .withPodIP(addresses.computeIfAbsent(pod.getMetadata().getUid(), this::next))
                    .withConditions()
                    .addNewCondition()
                    .withType("Ready")
                    .withStatus(status)
                    .withLastTransitionTime(Instant.now().toString())
                    .endCondition()
                    .endStatus()
                    .build())
            .updateStatus();
  }

  @Override
  public void close() throws InterruptedException {
    stopped = true;
    thread.interrupt();
    thread.join();
    pods.close();
  }
}
