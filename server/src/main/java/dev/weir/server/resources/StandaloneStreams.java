package dev.weir.server.resources;

import dev.weir.client.apply.ApplyResult;
import dev.weir.client.apply.ContentAppliers;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.stream.Stream;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Applies Streams in standalone mode, and reconciles each again after a few seconds so that its
 * status follows the source. Thread-safe.
 */
final class StandaloneStreams {
  private static final long STARTING_POLL_MILLIS = 500;
  private static final long POLL_MILLIS = 3_000;

  private final ContentAppliers appliers;
  private final ResourceStore store;
  private final Set<ResourceKey> scheduled = ConcurrentHashMap.newKeySet();

  /** The UIDs of deleted Streams, which a poll that overlaps the deletion must not recreate. */
  private final Set<String> deleted = new HashSet<>();

  private volatile Consumer<ResourceKey> enqueue = key -> {};

  StandaloneStreams(ContentAppliers appliers, ResourceStore store) {
    this.store = store;
    this.appliers = appliers;
  }

  void start(Consumer<ResourceKey> requestReconcile) {
    enqueue = requestReconcile;
  }

  synchronized ApplyResult apply(ResourceKey key, Stream stream) {
    if (deleted.contains(stream.getMetadata().getUid())) {
      return ContentAppliers.postpone(stream, Reason.DELETING, "deleted", Instant.now());
    }
    ApplyResult applied =
        findNamesake(key)
            .map(other -> other + " has the same name; the names of Streams must be unique")
            .map(
                message ->
                    ContentAppliers.postpone(stream, Reason.CONFLICT, message, Instant.now()))
            .orElseGet(() -> appliers.apply(stream, Instant.now()));
    if (scheduled.add(key)) {
      long delay = applied.hasReason(Reason.PROGRESSING) ? STARTING_POLL_MILLIS : POLL_MILLIS;
      CompletableFuture.delayedExecutor(delay, TimeUnit.MILLISECONDS)
          .execute(
              () -> {
                scheduled.remove(key);
                enqueue.accept(key);
              });
    }
    return applied;
  }

  synchronized String delete(ResourceKey key, Stream stream) {
    String outcome = findNamesake(key).isPresent() ? key + " deleted" : appliers.delete(stream);
    deleted.add(stream.getMetadata().getUid());
    return outcome;
  }

  /** Finds an applied Stream of another namespace. All namespaces share one warehouse. */
  private Optional<ResourceKey> findNamesake(ResourceKey key) {
    return store.list().stream()
        .filter(resource -> resource.document().path("status").has("id"))
        .map(StoredResource::key)
        .filter(other -> other.kind().equals(key.kind()) && other.name().equals(key.name()))
        .filter(other -> !other.equals(key))
        .findFirst();
  }
}
