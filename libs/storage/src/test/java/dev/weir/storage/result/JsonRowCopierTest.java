package dev.weir.storage.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class JsonRowCopierTest {
  private static final List<String> ROWS =
      List.of(
          "[1,[2,3],{\"a\":[],\"b\":1}]",
          "[\"],[\",\"\\\\\"]",
          "[\"" + "ü\\\"],".repeat(10_001) + "\"]",
          "[null]");

  private static String copy(int from, int to) throws IOException {
    byte[] json = ("[" + String.join(",", ROWS) + "]").getBytes(StandardCharsets.UTF_8);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    JsonRowCopier.copy(new ByteArrayInputStream(json), from, to, out);
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void shouldCopyEveryRangeOfRows() throws IOException {
    for (int from = 0; from < ROWS.size(); from++) {
      for (int to = from + 1; to <= ROWS.size(); to++) {
        assertThat(copy(from, to)).isEqualTo(String.join(",", ROWS.subList(from, to)));
      }
    }
  }

  @Test
  void shouldFailIfRowsAreMissing() {
    assertThatThrownBy(() -> copy(0, 5)).isInstanceOf(EOFException.class);
  }
}
