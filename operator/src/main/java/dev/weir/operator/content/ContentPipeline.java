package dev.weir.operator.content;

import dev.weir.apply.ContentAppliers;
import dev.weir.apply.ResourceLookup;
import dev.weir.apply.TokenSecrets;
import dev.weir.apply.status.ApplyResult;
import dev.weir.client.RestClient;
import dev.weir.crds.WeirResource;
import dev.weir.crds.attachment.Attachment;
import dev.weir.crds.attachment.WarehouseKey;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.warehouse.WarehouseAvailability;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Applies content resources, such as Tables and Dashboards, to the Warehouse that they reference.
 * The reconcilers use it to apply resources, and the admission webhook uses it for dry runs.
 * Thread-safe.
 */
public final class ContentPipeline {
  /** The annotation in which {@code kubectl apply} stores a copy of the resource. */
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  private final WarehouseApis apis;
  private final KubernetesClient client;
  private final Function<WeirResource<?, ?>, List<? extends WeirResource<?, ?>>> peers;

  /**
   * Resolves references between resources through {@code client}.
   *
   * @param watched the namespaces that this operator reconciles; empty for all
   */
  public ContentPipeline(WarehouseApis apis, KubernetesClient client, Set<String> watched) {
    this(apis, client, resource -> loadPeers(client, watched, resource));
  }

  /**
   * @param peers lists the resources of a resource's kind and Warehouse
   */
  ContentPipeline(
      WarehouseApis apis,
      KubernetesClient client,
      Function<WeirResource<?, ?>, List<? extends WeirResource<?, ?>>> peers) {
    this.peers = peers;
    this.apis = apis;
    this.client = client;
  }

  /**
   * Returns the metadata without the API server's bookkeeping fields, so that the Warehouse stores
   * only user-supplied metadata.
   */
  public static ObjectMeta userMetadata(ObjectMeta own) {
    Map<String, String> annotations = new LinkedHashMap<>();
    if (own.getAnnotations() != null) {
      annotations.putAll(own.getAnnotations());
    }
    annotations.remove(LAST_APPLIED);
    annotations.remove(FormerWarehouses.ANNOTATION);
    return new ObjectMetaBuilder()
        .withName(own.getName())
        .withNamespace(own.getNamespace())
        .withLabels(own.getLabels())
        .withAnnotations(annotations.isEmpty() ? null : annotations)
        .withGeneration(own.getGeneration())
        .build();
  }

  /**
   * Makes one attempt to apply a resource.
   *
   * @param resource the resource, with user-supplied metadata only
   * @param warehouse the Warehouse, if it exists
   */
  ApplyResult apply(WeirResource<?, ?> resource, Optional<Warehouse> warehouse, Instant now) {
    return withWarehouse(resource, warehouse, now, appliers -> appliers.apply(resource, now));
  }

  /** Returns the result that {@link #apply} would have, without writing anything. */
  public ApplyResult check(
      WeirResource<?, ?> resource, Optional<Warehouse> warehouse, Instant now) {
    return withWarehouse(resource, warehouse, now, appliers -> appliers.check(resource, now));
  }

  /** Warns of the content that applying a resource would break. */
  public List<String> listWarnings(WeirResource<?, ?> resource, Warehouse warehouse) {
    return !warehouse.getSpec().hibernates() && WarehouseAvailability.isServing(warehouse)
        ? appliers(warehouse).listWarnings(resource, /* admission= */ true)
        : List.of();
  }

  private ApplyResult withWarehouse(
      WeirResource<?, ?> resource,
      Optional<Warehouse> warehouse,
      Instant now,
      Function<ContentAppliers, ApplyResult> action) {
    WarehouseKey key = WarehouseKey.of(resource);
    boolean local = key.namespace().equals(resource.namespaceOrDefault());
    String reference = "spec.warehouseRef: Warehouse \"" + (local ? key.name() : key) + "\"";
    if (warehouse.isEmpty()) {
      return ContentAppliers.postpone(
          resource,
          Reason.REFERENCE_NOT_FOUND,
          reference
              + " does not exist"
              + (local ? "" : ", or the operator does not watch its namespace"),
          now);
    }
    // In the Warehouse's own namespace the appliers refuse, because they must also take an existing
    // object away from the administrator.
    if (!local
        && Attachment.of(resource, warehouse.get()) instanceof Attachment.Refused(String message)) {
      return ContentAppliers.postpone(resource, Reason.NOT_ALLOWED, message, now);
    }
    if (warehouse.get().getSpec().hibernates()) {
      return ContentAppliers.postpone(
          resource,
          Reason.REFERENCE_NOT_READY,
          reference + " is hibernating; the change is applied when its spec.hibernate is unset",
          now);
    }
    return WarehouseAvailability.isServing(warehouse.get())
        ? action.apply(appliers(warehouse.get()))
        : ContentAppliers.postpone(
            resource,
            Reason.REFERENCE_NOT_READY,
            reference + " is not serving requests yet; see its status for the reason",
            now);
  }

  /**
   * Deletes the objects that a resource created and returns a human-readable description of the
   * outcome.
   */
  String delete(WeirResource<?, ?> resource, Warehouse warehouse) {
    return appliers(warehouse).delete(resource);
  }

  /** Returns the REST client for a Warehouse. */
  RestClient api(Warehouse warehouse) {
    return apis.of(warehouse);
  }

  /** Returns the appliers that write content resources to a Warehouse. */
  ContentAppliers appliers(Warehouse warehouse) {
    return new ContentAppliers(apis.of(warehouse), lookup(warehouse));
  }

  private ResourceLookup lookup(Warehouse warehouse) {
    return new ResourceLookup() {
      @Override
      public TokenSecrets tokenSecrets() {
        return new KubernetesTokenSecrets(client);
      }

      @Override
      public Optional<? extends WeirResource<?, ?>> find(Kind kind, String namespace, String name) {
        return switch (kind) {
          case WAREHOUSE -> Optional.of(warehouse);
          case COMPUTE_CLUSTER -> load(ComputeCluster.class, namespace, name);
          default -> Optional.empty();
        };
      }

      @Override
      public List<? extends WeirResource<?, ?>> listPeers(WeirResource<?, ?> resource) {
        return peers.apply(resource);
      }
    };
  }

  private static List<? extends WeirResource<?, ?>> loadPeers(
      KubernetesClient client, Set<String> watched, WeirResource<?, ?> resource) {
    Kind kind = Kind.of(resource);
    // Only Tables can declare the same object from different namespaces.
    Set<String> namespaces = kind == Kind.TABLE ? watched : Set.of(resource.namespaceOrDefault());
    List<WeirResource<?, ?>> found = new ArrayList<>();
    if (namespaces.isEmpty()) {
      found.addAll(client.resources(kind.type()).inAnyNamespace().list().getItems());
    }
    for (String namespace : namespaces) {
      found.addAll(client.resources(kind.type()).inNamespace(namespace).list().getItems());
    }
    WarehouseKey warehouse = WarehouseKey.of(resource);
    return found.stream().filter(peer -> WarehouseKey.of(peer).equals(warehouse)).toList();
  }

  private <X extends WeirResource<?, ?>> Optional<X> load(
      Class<X> type, String namespace, String name) {
    return Optional.ofNullable(client.resources(type).inNamespace(namespace).withName(name).get());
  }
}
