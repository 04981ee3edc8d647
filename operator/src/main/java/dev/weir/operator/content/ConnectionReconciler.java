package dev.weir.operator.content;

import dev.weir.apply.Claimants;
import dev.weir.apply.ContentAppliers;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.connection.Connection;
import dev.weir.crds.connection.ConnectionSpec;
import dev.weir.crds.connection.ConnectionStatus;
import dev.weir.crds.stream.Stream;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.apply.StatusPatch;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Reconciles Connections. */
@ControllerConfiguration(
    name = "connection",
    fieldManager = Labels.OPERATOR,
    finalizerName = ContentReconciler.FINALIZER)
public final class ConnectionReconciler
    extends ContentReconciler<Connection, ConnectionSpec, ConnectionStatus> {

  private static final Duration STREAM_POLL = Duration.ofSeconds(5);

  public ConnectionReconciler(WarehouseApis apis) {
    super(apis, ConnectionStatus.class, Connection::new);
  }

  /**
   * Copies the Connection's credentials into the Secret that pods mount, then reconciles the
   * Connection. Kubernetes updates mounted Secrets with a delay, and until then the status reports
   * the Secret as missing.
   */
  @Override
  public UpdateControl<Connection> reconcile(Connection resource, Context<Connection> context) {
    context
        .getSecondaryResource(Warehouse.class)
        .ifPresent(warehouse -> ConnectionSecrets.sync(context.getClient(), resource, warehouse));
    return super.reconcile(resource, context);
  }

  @Override
  public DeleteControl cleanup(Connection resource, Context<Connection> context) {
    if (context.getSecondaryResource(Warehouse.class).isPresent()
        && !Claimants.hasRival(resource, listPeers(context))
        && isUsedByStream(resource, context)) {
      return DeleteControl.noFinalizerRemoval().rescheduleAfter(STREAM_POLL.toMillis());
    }
    DeleteControl done = super.cleanup(resource, context);
    if (done.isRemoveFinalizer()) {
      context
          .getSecondaryResource(Warehouse.class)
          .filter(warehouse -> warehouse.getMetadata().getDeletionTimestamp() == null)
          .ifPresent(
              warehouse -> ConnectionSecrets.remove(context.getClient(), resource, warehouse));
    }
    return done;
  }

  /**
   * Returns whether a Stream replicates through the Connection. The Stream needs the credentials to
   * drop its replication slot, so the Connection's deletion waits for the Stream's.
   */
  private static boolean isUsedByStream(Connection resource, Context<Connection> context) {
    String name = resource.getStatus() == null ? null : resource.getStatus().catalogName();
    List<String> streams =
        context
            .getClient()
            .resources(Stream.class)
            .inNamespace(resource.namespaceOrDefault())
            .list()
            .getItems()
            .stream()
            .filter(
                stream -> stream.getSpec().warehouseRef().equals(resource.getSpec().warehouseRef()))
            .filter(
                stream ->
                    stream.getSpec().postgres() != null
                        && stream.getSpec().postgres().connection().equals(name))
            .map(stream -> stream.getMetadata().getName())
            .toList();
    if (streams.isEmpty()) {
      return false;
    }
    String message =
        "the deletion waits for the Streams that use the Connection: " + String.join(", ", streams);
    var status =
        (ConnectionStatus)
            ContentAppliers.postpone(resource, Reason.DELETING, message, Instant.now()).status();
    if (!status.equals(resource.getStatus())) {
      StatusPatch.interim(context, resource, status, Connection::new);
    }
    return true;
  }
}
