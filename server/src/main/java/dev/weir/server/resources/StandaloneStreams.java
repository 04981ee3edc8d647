package dev.weir.server.resources;

import dev.weir.apply.ContentAppliers;
import dev.weir.apply.status.ApplyResult;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.stream.Stream;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Applies Streams in standalone mode, and reconciles one again after a few seconds while it is not
 * ready or its status changes. Drift detection covers an idle Stream. Thread-safe.
 */
final class StandaloneStreams {
  private static final long STARTING_POLL_MILLIS = 500;
  private static final long POLL_MILLIS = 3_000;

  private final ContentAppliers appliers;
  private final Set<ResourceKey> scheduled = ConcurrentHashMap.newKeySet();

  private volatile Consumer<ResourceKey> enqueue = key -> {};

  StandaloneStreams(ContentAppliers appliers) {
    this.appliers = appliers;
  }

  void start(Consumer<ResourceKey> requestReconcile) {
    enqueue = requestReconcile;
  }

  ApplyResult apply(ResourceKey key, Stream stream) {
    ApplyResult applied = appliers.apply(stream, Instant.now());
    boolean idle = applied.isReady() && applied.status().equals(stream.getStatus());
    if (!idle && scheduled.add(key)) {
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
}
