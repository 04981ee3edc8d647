package dev.weir.engine.stream.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.testing.TestingCallers;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StreamActivityTest {
  @Test
  void shouldRecordTheFirstBatchAtOnceAndTheOthersInOneEntry() {
    List<String> entries = new ArrayList<>();
    Caller caller = TestingCallers.user("default", "ada", "Ada");

    try (StreamActivity activity =
        new StreamActivity(query -> entries.add(query.status().sql()), "default")) {
      for (int batch = 0; batch < 4; batch++) {
        activity.accepted(caller, "a.t", Origin.Kind.REST, 10, 1);
      }
      assertThat(entries).containsExactly("-- Streamed to a.t: batches=1 accepted=10 rejected=1");
    }

    assertThat(entries).hasSize(2).endsWith("-- Streamed to a.t: batches=3 accepted=30 rejected=3");
  }
}
