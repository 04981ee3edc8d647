package dev.weir.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.weir.apply.status.ApplyOutcome;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.stream.StreamStatus;
import org.junit.jupiter.api.Test;

class StreamRowTest {
  /** Returns the columns that gateways of earlier releases return too. */
  private static ArrayNode row(String phase) {
    ArrayNode row =
        JsonMappers.STRICT.createArrayNode().add("shop").add("postgres:shop").add(phase);
    while (row.size() < 19) {
      row.addNull();
    }
    return row;
  }

  @Test
  void shouldReportAFailedTableWithoutItsValues() {
    String tables =
        """
        [{"source": "public.t", "target": "shop.t", "phase": "Failed", "errorCode": "VALUE_ERROR",
          "error": "'private' is not a number"}]""";

    ApplyOutcome<StreamStatus> outcome =
        new StreamRow(row("Degraded").add(tables).add(2).add(1)).outcome();

    assertThat(outcome.ready()).isFalse();
    assertThat(outcome.facts().failedTables()).isEqualTo(1);
    assertThat(outcome.facts().tables().getFirst().error())
        .contains("SHOW STREAMS")
        .doesNotContain("private");
  }
}
