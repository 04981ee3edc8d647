package dev.weir.operator.server;

import dev.weir.operator.runtime.WeirOperator;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/**
 * The readiness check. It passes when every informer is healthy, whether or not this replica is the
 * leader.
 */
@Readiness
@Singleton
public class WatchesCheck implements HealthCheck {
  private final WeirOperator operator;

  WatchesCheck(WeirOperator operator) {
    this.operator = operator;
  }

  @Override
  public HealthCheckResponse call() {
    return HealthCheckResponse.named("watches").status(operator.isReady()).build();
  }
}
