package dev.weir.operator.content;

import dev.weir.apply.DriftDetector;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.crds.WeirResource;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.warehouse.WarehouseAvailability;
import io.javaoperatorsdk.operator.processing.event.Event;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An event source that triggers the reconcile of a content resource whose object, owner or activity
 * has changed in its Warehouse. Each Warehouse is polled on its own thread, so that an unresponsive
 * one delays no other.
 */
final class DriftEvents<R extends WeirResource<?, ?>> extends AbstractEventSource<Void, R> {
  private static final Logger LOG = LoggerFactory.getLogger(DriftEvents.class);

  private final ManagedKind kind;
  private final WarehouseApis apis;
  private final Supplier<Stream<R>> resources;
  private final EventSource<Warehouse, R> warehouses;

  /** By the UID of the Warehouse. Only the timer's thread uses the map. */
  private final Map<String, DriftDetector> detectors = new HashMap<>();

  private final Set<String> polling = ConcurrentHashMap.newKeySet();
  private @Nullable PeriodicTask timer;

  DriftEvents(
      ManagedKind kind,
      WarehouseApis apis,
      Supplier<Stream<R>> resources,
      EventSource<Warehouse, R> warehouses) {
    super(Void.class, "drift");
    this.kind = kind;
    this.apis = apis;
    this.resources = resources;
    this.warehouses = warehouses;
  }

  @Override
  public synchronized void start() {
    super.start();
    if (timer == null) {
      timer =
          PeriodicTask.every("drift", DriftDetector.INTERVAL, this::pollAll)
              .about(kind.resourceKind())
              .onVirtualThread()
              .start();
    }
  }

  @Override
  public synchronized void stop() {
    super.stop();
    if (timer != null) {
      timer.close();
      timer = null;
    }
  }

  private void pollAll() {
    Map<String, Warehouse> serving = new HashMap<>();
    resources
        .get()
        .flatMap(resource -> warehouses.getSecondaryResources(resource).stream())
        .filter(found -> !found.getSpec().hibernates() && WarehouseAvailability.isServing(found))
        .forEach(found -> serving.put(found.getMetadata().getUid(), found));
    detectors.keySet().retainAll(serving.keySet());
    serving.forEach(
        (uid, warehouse) -> {
          DriftDetector detector = detectors.computeIfAbsent(uid, key -> new DriftDetector(kind));
          if (polling.add(uid)) {
            Thread.startVirtualThread(() -> poll(warehouse, detector));
          }
        });
  }

  private void poll(Warehouse warehouse, DriftDetector detector) {
    String uid = warehouse.getMetadata().getUid();
    try {
      for (R resource : detector.poll(apis.of(warehouse), () -> listResources(uid))) {
        // A deletion has its own retries, and each attempt can change the ownership record.
        if (isRunning() && !resource.isMarkedForDeletion()) {
          getEventHandler().handleEvent(new Event(ResourceID.fromResource(resource)));
        }
      }
    } catch (RuntimeException e) {
      LOG.debug("cannot check {} for drift", warehouse.label(), e);
    } finally {
      polling.remove(uid);
    }
  }

  private List<R> listResources(String warehouseUid) {
    return resources
        .get()
        .filter(
            resource ->
                warehouses.getSecondaryResources(resource).stream()
                    .anyMatch(found -> found.getMetadata().getUid().equals(warehouseUid)))
        .toList();
  }

  @Override
  public Set<Void> getSecondaryResources(R resource) {
    return Set.of();
  }
}
