package dev.weir.operator.content;

import dev.weir.crds.user.ServiceUser;
import dev.weir.crds.user.ServiceUserSpec;
import dev.weir.crds.user.ServiceUserStatus;
import dev.weir.operator.apply.Labels;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import java.time.Duration;
import java.time.Instant;

/** Reconciles ServiceUsers. */
@ControllerConfiguration(
    name = "serviceuser",
    fieldManager = Labels.OPERATOR,
    finalizerName = ContentReconciler.FINALIZER)
public final class ServiceUserReconciler
    extends ContentReconciler<ServiceUser, ServiceUserSpec, ServiceUserStatus> {
  /** One poll detects a due rotation, the end of an overlap, and a lost Secret, token or user. */
  private static final Duration POLL = Duration.ofSeconds(20);

  public ServiceUserReconciler(WarehouseApis apis) {
    super(apis, ServiceUserStatus.class, ServiceUser::new);
  }

  @Override
  Duration pollDelay(ServiceUser resource, ServiceUserStatus status, Instant now) {
    return POLL;
  }
}
