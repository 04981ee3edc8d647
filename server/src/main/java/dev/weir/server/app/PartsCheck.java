package dev.weir.server.app;

import dev.weir.server.component.PartStatus;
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
public class PartsCheck implements HealthCheck {
  private final Parts parts;

  PartsCheck(Parts parts) {
    this.parts = parts;
  }

  @Override
  public HealthCheckResponse call() {
    // Report only names and booleans: probes are unauthenticated, and the details would reveal
    // internals.
    HealthCheckResponseBuilder answer = HealthCheckResponse.named("parts");
    boolean ready = true;
    for (PartStatus part : parts.check()) {
      answer.withData(part.name(), part.ready());
      ready &= !parts.isMissed(part);
    }
    return answer.status(ready).build();
  }
}
