package dev.weir.operator.content;

import dev.weir.crds.model.Model;
import dev.weir.crds.model.ModelSpec;
import dev.weir.crds.model.ModelStatus;
import dev.weir.operator.apply.Labels;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;

/** Reconciles Models. */
@ControllerConfiguration(
    name = "model",
    fieldManager = Labels.OPERATOR,
    finalizerName = ContentReconciler.FINALIZER)
public final class ModelReconciler extends ContentReconciler<Model, ModelSpec, ModelStatus> {
  public ModelReconciler(WarehouseApis apis) {
    super(apis, ModelStatus.class, Model::new);
  }
}
