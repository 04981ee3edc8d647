package dev.weir.operator.warehouse;

import dev.weir.crds.WeirResource;
import dev.weir.crds.attachment.WarehouseKey;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.component.WarehouseNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.PrimaryToSecondaryMapper;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Watches the Warehouses that resources of another kind reference. */
public final class WarehouseWatch {
  private static final String INDEX = "warehouse";

  private WarehouseWatch() {}

  /**
   * Reconciles the resources that reference a Warehouse when it is created, deleted or changed in a
   * relevant way.
   *
   * @param warehouseName returns the name of a resource's Warehouse
   * @param isRelevant tests the new and the old Warehouse for a relevant change
   */
  public static <P extends WeirResource<?, ?>> EventSource<Warehouse, P> of(
      EventSourceContext<P> context,
      Function<P, String> warehouseName,
      BiPredicate<Warehouse, Warehouse> isRelevant) {
    context
        .getPrimaryCache()
        .addIndexer(
            INDEX,
            resource ->
                List.of(key(WarehouseKey.of(resource).namespace(), warehouseName.apply(resource))));
    PrimaryToSecondaryMapper<P> toWarehouse =
        resource ->
            Set.of(
                new ResourceID(
                    warehouseName.apply(resource), WarehouseKey.of(resource).namespace()));
    return new InformerEventSource<>(
        InformerEventSourceConfiguration.from(Warehouse.class, context.getPrimaryResourceClass())
            .withNamespacesInheritedFromController()
            .withPrimaryToSecondaryMapper(toWarehouse)
            .withSecondaryToPrimaryMapper(
                warehouse -> referencing(context, warehouse, warehouse.getMetadata().getName()))
            .withOnUpdateFilter(isRelevant::test)
            .build(),
        context);
  }

  /**
   * Reconciles the resources that reference a Warehouse when one of its Secrets changes. Requires
   * the index that {@link #of} adds.
   */
  public static <P extends WeirResource<?, ?>> EventSource<Secret, P> ofSecrets(
      EventSourceContext<P> context, Function<P, String> warehouseName) {
    PrimaryToSecondaryMapper<P> toSecrets =
        resource -> {
          String namespace = resource.getMetadata().getNamespace();
          WarehouseNames names = new WarehouseNames(namespace, warehouseName.apply(resource));
          return Stream.concat(
                  SecretRestarts.readAtStart(names).stream(), Stream.of(names.caSecret()))
              .map(secret -> new ResourceID(secret, namespace))
              .collect(Collectors.toSet());
        };
    return new InformerEventSource<>(
        InformerEventSourceConfiguration.from(Secret.class, context.getPrimaryResourceClass())
            .withNamespacesInheritedFromController()
            .withLabelSelector(Labels.watch(HasMetadata.getKind(Warehouse.class)))
            .withPrimaryToSecondaryMapper(toSecrets)
            .withSecondaryToPrimaryMapper(
                secret -> referencing(context, secret, Labels.ownerOf(secret)))
            .build(),
        context);
  }

  /** Lists the Warehouses of all watched namespaces from the cache that {@link #of} adds. */
  public static <P extends HasMetadata> List<Warehouse> listAll(Context<P> context) {
    EventSource<Warehouse, P> source =
        context.eventSourceRetriever().getEventSourceFor(Warehouse.class);
    return ((InformerEventSource<Warehouse, P>) source).list().toList();
  }

  private static <P extends HasMetadata> Set<ResourceID> referencing(
      EventSourceContext<P> context, HasMetadata changed, String warehouse) {
    return context
        .getPrimaryCache()
        .byIndex(INDEX, key(changed.getMetadata().getNamespace(), warehouse))
        .stream()
        .map(ResourceID::fromResource)
        .collect(Collectors.toSet());
  }

  private static String key(String namespace, String name) {
    return namespace + "/" + name;
  }

  /** Returns whether the Warehouse's spec changed. */
  public static boolean specChanged(Warehouse now, Warehouse before) {
    return !Objects.equals(now.getMetadata().getGeneration(), before.getMetadata().getGeneration());
  }

  /** Returns whether the Warehouse changed in a way that affects its content resources. */
  public static boolean affectsContent(Warehouse now, Warehouse before) {
    return servingChanged(now, before)
        || !now.getSpec().teams().equals(before.getSpec().teams())
        || now.isMarkedForDeletion() != before.isMarkedForDeletion();
  }

  /** Returns whether the Warehouse started or stopped serving requests. */
  public static boolean servingChanged(Warehouse now, Warehouse before) {
    return WarehouseAvailability.isServing(now) != WarehouseAvailability.isServing(before);
  }
}
