package dev.weir.operator.content;

import dev.weir.crds.connection.Connection;
import dev.weir.crds.connection.ConnectionSpec;
import dev.weir.crds.connection.ConnectionStatus;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.Labels;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;

/** Reconciles Connections. */
@ControllerConfiguration(
    name = "connection",
    fieldManager = Labels.OPERATOR,
    finalizerName = ContentReconciler.FINALIZER)
public final class ConnectionReconciler
    extends ContentReconciler<Connection, ConnectionSpec, ConnectionStatus> {

  public ConnectionReconciler(WarehouseApis apis) {
    super(apis, ConnectionStatus.class, ConnectionSpec::warehouseRef, Connection::new);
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
}
