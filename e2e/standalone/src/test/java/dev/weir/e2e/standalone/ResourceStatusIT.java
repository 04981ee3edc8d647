package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.e2e.standalone.RunningWeir.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that standalone mode reports features that are disabled or not implemented. */
@OnFlights
class ResourceStatusIT {
  @Test
  void shouldListDisabledComponents(RunningWeir weir) {
    assertThat(weir.succeed("get", "warehouse").out())
        .contains("disabled components: redis, search, mail");
    assertThat(weir.succeed("get", "warehouse", "local", "-o", "json").out())
        .contains("disabledComponents", "WEIR_MAIL_SERVER", "reports, alerts and failure notices");
  }

  @Test
  void shouldWarnOfAnUnimplementedField(RunningWeir weir, @TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("writable.yaml"),
            """
            apiVersion: weir.dev/v1alpha1
            kind: Connection
            metadata: {name: writable}
            spec: {warehouseRef: {name: local}, type: PostgreSQL, host: localhost, database: a, readOnly: false}
            """);
    try {
      Outcome applied = weir.run("apply", "-f", file.toString());

      assertThat(applied.err()).contains("Warning: spec.readOnly: this setting is not implemented");
      assertThat(applied.out()).contains("Connection/writable: spec.readOnly: ");
      assertThat(applied.exitCode()).isEqualTo(1);

      Path empty = Files.writeString(folder.resolve("empty.yaml"), "# No resources.\n");
      assertThat(weir.succeed("apply", "-f", empty.toString()).err())
          .contains("Warning: Connection/writable had already failed");
      assertThat(weir.run("apply", "-f", file.toString()).exitCode()).isEqualTo(1);
    } finally {
      weir.succeed("delete", "connection", "writable");
    }
  }
}
