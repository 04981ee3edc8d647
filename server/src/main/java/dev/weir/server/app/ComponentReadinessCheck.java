package dev.weir.server.app;

import dev.weir.server.component.ComponentStatus;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/**
 * The readiness check behind {@code /health/ready}. It passes when every required component is
 * ready.
 */
@Readiness
@Singleton
public class ComponentReadinessCheck implements HealthCheck {
  private final ComponentHealth health;

  ComponentReadinessCheck(ComponentHealth health) {
    this.health = health;
  }

  @Override
  public HealthCheckResponse call() {
    // Report only names and booleans: probes are unauthenticated, and the details would reveal
    // internals.
    HealthCheckResponseBuilder response = HealthCheckResponse.named("parts");
    boolean ready = true;
    for (ComponentStatus component : health.check()) {
      response.withData(component.name(), component.ready());
      ready &= !health.blocksReadiness(component);
    }
    return response.status(ready).build();
  }
}
