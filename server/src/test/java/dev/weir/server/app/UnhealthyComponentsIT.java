package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.access.OutputGuard;
import dev.weir.config.Role;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.WebNode;
import java.nio.file.Path;
import java.util.Map;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the health probes' responses when a component has failed. */
class UnhealthyComponentsIT {
  @TempDir Path temp;

  @Test
  void shouldNameTheFailedComponent() throws Exception {
    try (TestingLocal local = new TestingLocal(temp.resolve("data"))) {
      // Given
      StandaloneNode node = local.node();
      WebNode web =
          WebNode.start(
              WebConfig.standard("http://127.0.0.1"),
              new WebNode.Ports(
                  node.engine().gateway(),
                  new OutputGuard(node.meta()),
                  node.authenticator(),
                  node.meta(),
                  () -> node.metaNode().catalog("default"),
                  node.metadata().database(),
                  node.metadata().coordination(),
                  node.metadata().audit(),
                  node.cache()));
      ComponentHealth parts = new ComponentHealth(Role.ALL, node, web);
      HealthzResource healthz = new HealthzResource(parts);
      ComponentReadinessCheck ready = new ComponentReadinessCheck(parts);
      assertThat(healthz.read().getStatus()).isEqualTo(200);
      assertThat(ready.call().getStatus()).isEqualTo(HealthCheckResponse.Status.UP);

      // When
      web.close();
      node.metadata().database().close();

      // Then
      assertThatThrownBy(healthz::read)
          .isInstanceOfSatisfying(
              WeirException.class,
              broken -> {
                assertThat(broken.code()).isEqualTo(ErrorCode.UNAVAILABLE);
                assertThat(broken.getMessage()).isEqualTo("Weir is not ready: metadata DB.");
                assertThat(broken.hint()).isNotBlank();
              });
      HealthCheckResponse down = ready.call();
      assertThat(down.getStatus()).isEqualTo(HealthCheckResponse.Status.DOWN);
      assertThat(down.getData().orElseThrow())
          .isEqualTo(Map.of("meta", true, "metadata DB", false, "Flight SQL", true));
      assertThat(new StatusResource(parts).status().ready()).isFalse();
    }
  }
}
