package dev.weir.engine.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.junit.jupiter.api.Test;

class ArrowDrainTest {

  @Test
  void shouldRefuseOnlyIntervalsThatOverflowNanoseconds() throws SQLException, IOException {
    try (TestingDuck duck = new TestingDuck()) {
      assertThat(
              read(duck, "unnest([to_hours(2562047), NULL, to_hours(-2562047), to_days(9000000)])"))
          .contains("PT2562047H", "PT-2562047H", "P9000000D");
      for (String value :
          List.of("to_hours(2562048)", "to_hours(-3000000)", "[{'a': to_hours(600000000)}]")) {
        assertThatThrownBy(() -> read(duck, value))
            .isInstanceOf(WeirException.class)
            .hasMessageContaining("2,562,047 hours");
      }
    }
  }

  private static String read(TestingDuck duck, String value) throws SQLException, IOException {
    StringBuilder rows = new StringBuilder();
    duck.drain(
        "SELECT " + value + " AS span",
        new BatchSink() {
          @Override
          public void start(Schema schema) {}

          @Override
          public void batch(VectorSchemaRoot batch) {
            rows.append(batch.contentToTSVString());
          }
        });
    return rows.toString();
  }
}
