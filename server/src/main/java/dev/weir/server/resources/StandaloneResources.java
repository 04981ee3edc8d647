package dev.weir.server.resources;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.WeirResource;
import dev.weir.crds.role.WarehouseRole;
import dev.weir.crds.validation.UnimplementedField;
import dev.weir.crds.yaml.ResourceWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores the resources of a standalone installation and reconciles them in the background.
 * Thread-safe.
 */
public final class StandaloneResources implements AutoCloseable {
  private final ResourceStore store;
  private final ResourceReconciler reconciler;
  private final ReconcileLoop loop;
  private final WatchedFiles files = new WatchedFiles(this);
  private final ResourceFileWatcher watch;

  /**
   * The outcome of applying one resource.
   *
   * @param warnings about unimplemented fields, and the content that the change breaks
   */
  public record Applied(ResourceKey key, ResourceStore.Outcome outcome, List<String> warnings) {}

  /**
   * @param store persists the resources
   * @param reconciler reconciles them
   * @param watched the files and directories to apply at start and whenever they change
   */
  public StandaloneResources(
      ResourceStore store, ResourceReconciler reconciler, List<Path> watched) {
    this.store = store;
    this.reconciler = reconciler;
    this.loop = new ReconcileLoop(store, reconciler);
    this.watch = new ResourceFileWatcher(watched, files::update);
  }

  /** Applies the watched files and starts reconciling. The REST API must already be available. */
  public void start() {
    reconciler.start(loop::enqueue);
    watch.start();
    deleteResourcesOfMissingFiles();
    loop.start();
  }

  /** Stores a resource and enqueues it for reconciliation. */
  public Applied apply(WeirResource<?, ?> resource, @Nullable String source) {
    ObjectNode document = ResourceWriter.toTree(resource);
    document.withObject("metadata").put("namespace", resource.namespaceOrDefault());
    ResourceKey key = new StoredResource(document, source).key();
    List<String> warnings = new ArrayList<>(UnimplementedField.warnings(resource));
    // The reconciler may apply the resource as soon as it is stored.
    if (store
        .find(key)
        .map(old -> !old.document().path("spec").equals(document.path("spec")))
        .orElse(resource instanceof WarehouseRole)) {
      warnings.addAll(reconciler.listWarnings(resource));
    }
    ResourceStore.Outcome outcome = store.put(document, source);
    loop.enqueue(key);
    return new Applied(key, outcome, warnings);
  }

  public List<StoredResource> list() {
    return store.list();
  }

  /**
   * Returns whether a copy of a resource shows a failure that is not final: a retry is queued or
   * running, or has ended or replaced the failure since the copy was read.
   */
  public boolean isRetried(StoredResource resource) {
    // The loop stores a status before it stops waiting, so the store must be read second.
    return resource.phase() == StoredResource.Phase.Failed
        && (loop.isWaiting(resource.key())
            || store
                .find(resource.key())
                .filter(
                    now -> now.phase() != resource.phase() || !now.ready().equals(resource.ready()))
                .isPresent());
  }

  /** Returns a resource, or fails with RESOURCE_NOT_FOUND. */
  public StoredResource require(ResourceKey key) {
    return store
        .find(key)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    key + " does not exist.",
                    "List the existing resources with ./weir get " + key.kind() + "."));
  }

  /** Deletes a resource and returns a message that describes what happened to its data. */
  public String delete(ResourceKey key) {
    return loop.delete(require(key).key());
  }

  /**
   * Deletes the resources whose files were removed while the server was stopped. Only watched paths
   * are checked, because other files may just have been moved.
   */
  private void deleteResourcesOfMissingFiles() {
    files.update(
        store.list().stream()
            .map(StoredResource::source)
            .filter(source -> source != null && watch.covers(Path.of(source)))
            .distinct()
            .map(Path::of)
            .filter(file -> !Files.exists(file))
            .map(file -> new ResourceFileWatcher.Change(file, true))
            .toList());
  }

  @Override
  public void close() {
    watch.close();
    loop.close();
    reconciler.stop();
  }
}
