package dev.weir.server.resources;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ReconcileLoopTest {
  private static final ResourceKey KEY = new ResourceKey("Table", "default", "flights");

  @TempDir Path folder;

  @Test
  void shouldTreatEveryResourceAsWaitingBeforeStart() {
    ResourceStore store = new ResourceStore(folder);
    store.put(table(), null);
    store.putStatus(KEY, 1, status("False"));
    try (ReconcileLoop loop = new ReconcileLoop(store, new TestingReconciler())) {
      assertThat(loop.isWaiting(KEY)).isTrue();
    }
  }

  @Test
  void shouldStartWithADependencyThatWasEnqueuedLater() throws Exception {
    ResourceStore store = new ResourceStore(folder);
    TestingReconciler reconciler = new TestingReconciler();
    try (ReconcileLoop loop = new ReconcileLoop(store, reconciler)) {
      store.put(table().put("kind", "Notebook"), null);
      loop.enqueue(new ResourceKey("Notebook", "default", "flights"));
      store.put(table(), null);
      loop.enqueue(KEY);

      loop.start();

      reconciler.begun.await();
      assertThat(reconciler.reconciled).isEqualTo(KEY);
    }
  }

  @Test
  void shouldDiscardAFailureCausedByShutdown() throws Exception {
    ResourceStore store = new ResourceStore(folder);
    store.put(table(), null);
    TestingReconciler reconciler = new TestingReconciler();
    ReconcileLoop loop = new ReconcileLoop(store, reconciler);
    loop.start();
    reconciler.begun.await();

    loop.close();

    assertThat(reconciler.ended.await(30, TimeUnit.SECONDS)).isTrue();
    while (loop.isWaiting(KEY)) {
      Thread.onSpinWait();
    }
    assertThat(store.find(KEY).orElseThrow().phase()).isEqualTo(StoredResource.Phase.Pending);
  }

  @Test
  void shouldNotTreatAFailureAsFinalIfARetryEndedItMeanwhile() {
    ResourceStore store = new ResourceStore(folder);
    try (StandaloneResources resources =
        new StandaloneResources(store, new TestingReconciler(), List.of())) {
      resources.start();
      store.put(table(), null);
      store.putStatus(KEY, 1, status("False"));
      StoredResource listed = resources.require(KEY);
      assertThat(resources.isRetried(listed)).isFalse();

      ObjectNode other = status("False");
      other.withObject("/conditions/0").put("message", "another cause");
      store.putStatus(KEY, 1, other);
      assertThat(resources.isRetried(listed)).isTrue();

      store.putStatus(KEY, 1, status("True"));

      assertThat(resources.isRetried(listed)).isTrue();
      assertThat(resources.isRetried(resources.require(KEY))).isFalse();
    }
  }

  @Test
  void shouldQueueFailedResourcesBeforeADependencyShowsAsReady() throws Exception {
    ResourceStore store = new ResourceStore(folder);
    TestingDependency dependency = new TestingDependency();
    try (ReconcileLoop loop = new ReconcileLoop(store, dependency)) {
      loop.start();
      store.put(table(), null);
      store.putStatus(KEY, 1, status("False"));
      store.put(table().put("kind", "Warehouse"), null);

      loop.enqueue(new ResourceKey("Warehouse", "default", "flights"));
      dependency.storing.await();

      assertThat(loop.isWaiting(KEY)).isTrue();
    }
  }

  @Test
  void shouldRefreshOnlyReadyResources() {
    ResourceStore store = new ResourceStore(folder);
    store.put(table(), null);
    try (ReconcileLoop loop = new ReconcileLoop(store, new TestingReconciler())) {
      store.putStatus(KEY, 1, status("False"));
      loop.refresh();
      assertThat(store.find(KEY).orElseThrow().document().path("status").has("rows")).isFalse();

      store.putStatus(KEY, 1, status("True"));
      loop.refresh();
      assertThat(store.find(KEY).orElseThrow().document().at("/status/rows").asInt()).isEqualTo(42);
    }
  }

  /** Returns a ready status that blocks the store, which serializes it, until the loop closes. */
  private static final class TestingDependency implements ResourceReconciler {
    private final CountDownLatch storing = new CountDownLatch(1);

    @Override
    public Result reconcile(StoredResource resource, Consumer<JsonNode> interim) {
      return new Result(status("True").putPOJO("blocker", this), false);
    }

    @JsonValue
    public String block() throws InterruptedException {
      storing.countDown();
      new CountDownLatch(1).await();
      return "";
    }

    @Override
    public String delete(StoredResource resource) {
      throw new AssertionError("a loop deletes nothing");
    }
  }

  /** Fails as soon as it is interrupted, like a call to a server that is shutting down. */
  private static final class TestingReconciler implements ResourceReconciler {
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile ResourceKey reconciled;

    @Override
    public Result reconcile(StoredResource resource, Consumer<JsonNode> interim) {
      reconciled = resource.key();
      begun.countDown();
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException e) {
        ended.countDown();
      }
      return new Result(status("False"), true);
    }

    @Override
    public Optional<JsonNode> refresh(StoredResource resource) {
      return Optional.of(status("True").put("rows", 42));
    }

    @Override
    public String delete(StoredResource resource) {
      throw new AssertionError("a loop deletes nothing");
    }
  }

  private static ObjectNode table() {
    ObjectNode table = new ObjectMapper().createObjectNode();
    table.put("apiVersion", "weir.dev/v1alpha1").put("kind", "Table");
    table.putObject("metadata").put("name", "flights").put("namespace", "default");
    table.putObject("spec").put("comment", "real ones");
    return table;
  }

  private static ObjectNode status(String ready) {
    ObjectNode status = new ObjectMapper().createObjectNode();
    status.put("observedGeneration", 1);
    status
        .putArray("conditions")
        .addObject()
        .put("type", "Ready")
        .put("status", ready)
        .put("reason", "Unreachable")
        .put("observedGeneration", 1);
    return status;
  }
}
