package dev.weir.contracts.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class JsonRowsBufferTest {
  private static JsonNode parse(String... pieces) throws IOException {
    JsonRowsBuffer buffer = new JsonRowsBuffer(4 << 20);
    for (String piece : pieces) {
      buffer.write(piece.getBytes(StandardCharsets.UTF_8));
    }
    return buffer.parse(JsonMappers.EXACT_DECIMALS);
  }

  @Test
  void shouldParseRowsWithinTheLimits() throws IOException {
    assertThat(parse("[[1.", "", "50]]")).hasToString("[[1.50]]");
    assertThat(parse("[[1.50,\"", ",".repeat(900_000), "\"]]").at("/0/0")).hasToString("1.50");
  }

  @Test
  void shouldRefuseTooManyBytesOrValues() {
    assertThatThrownBy(() -> parse("[[\"", "x".repeat(1 << 20), "\"]]"))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining("limit of 1 MiB");
    assertThatThrownBy(() -> parse("[[", "1,".repeat(50_000), "1]]"))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining("limit of 41,943 values");
  }
}
