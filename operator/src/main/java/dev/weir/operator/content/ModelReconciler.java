package dev.weir.operator.content;

import dev.weir.crds.model.Model;
import dev.weir.crds.model.ModelSpec;
import dev.weir.crds.model.ModelStatus;
import dev.weir.operator.apply.Labels;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import java.time.Duration;
import java.time.Instant;

/** Reconciles Models. */
@ControllerConfiguration(
    name = "model",
    fieldManager = Labels.OPERATOR,
    finalizerName = ContentReconciler.FINALIZER)
public final class ModelReconciler extends ContentReconciler<Model, ModelSpec, ModelStatus> {
  /** No watch reports a change of the tables, such as a dropped column. */
  private static final Duration POLL = Duration.ofMinutes(1);

  public ModelReconciler(WarehouseApis apis) {
    super(apis, ModelStatus.class, ModelSpec::warehouseRef, Model::new);
  }

  @Override
  Duration pollDelay(Model resource, ModelStatus status, Instant now) {
    return POLL;
  }
}
