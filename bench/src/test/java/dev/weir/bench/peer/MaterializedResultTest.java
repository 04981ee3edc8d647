package dev.weir.bench.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.json.JsonMappers;
import java.util.List;
import java.util.Optional;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.junit.jupiter.api.Test;

class MaterializedResultTest {
  @Test
  void shouldIgnoreOnlyRowOrderAndRounding() throws Exception {
    assertThat(compare("VALUES (1, 'a'), (2, NULL)", "VALUES (2, NULL), (1, 'a')")).isEmpty();
    assertThat(compare("SELECT 0.1::DOUBLE + 0.2", "SELECT 0.3::DOUBLE")).isEmpty();
    assertThat(compare("SELECT 1.50::DECIMAL(5,2)", "SELECT 1.5::DECIMAL(4,1)")).isEmpty();
    assertThat(compare("SELECT 1::INTEGER", "SELECT 1::BIGINT")).isEmpty();
    assertThat(compare("SELECT 1.5::DECIMAL(4,1)", "SELECT 1.6::DECIMAL(4,1)")).isPresent();
    assertThat(compare("SELECT 0.3::DOUBLE", "SELECT 0.3001::DOUBLE")).isPresent();
    assertThat(compare("SELECT DATE '2001-01-01'", "SELECT DATE '2001-01-02'")).isPresent();
    assertThat(compare("SELECT 'null'", "SELECT NULL::VARCHAR")).isPresent();
    assertThat(compare("VALUES (1), (1)", "VALUES (1)")).contains("2 rows, expected 1");
  }

  @Test
  void shouldCompareJsonRowsByColumnType() throws Exception {
    try (BufferAllocator allocator = new RootAllocator();
        DuckPeer duck = new DuckPeer(allocator)) {
      MaterializedResult expected =
          duck.query(
              "SELECT 1, 2::DOUBLE, 1.50, DATE '2001-01-02', TIMESTAMP '2001-01-02 03:04:00', NULL");
      String json = "[[1, 2, \"1.5\", \"2001-01-02\", \"2001-01-02T03:04:00\", null]]";

      assertThat(expected.parse(JsonMappers.STRICT.readTree(json)).differenceTo(expected))
          .isEmpty();
      for (String wrong :
          List.of(json.replace("1.5", "1.6"), json.replace("null", "null, 1"), "[]")) {
        assertThat(expected.parse(JsonMappers.STRICT.readTree(wrong)).differenceTo(expected))
            .isPresent();
      }
    }
  }

  @Test
  void shouldCompareColumnSums() throws Exception {
    try (BufferAllocator allocator = new RootAllocator();
        DuckPeer duck = new DuckPeer(allocator)) {
      MaterializedResult expected = duck.query("VALUES ('a', 1.50), ('b', NULL), ('c', 2.5)");

      assertThat(expected.differenceToSums(3, List.of(0.0, 4.001))).isEmpty();
      assertThat(expected.differenceToSums(3, List.of(0.0, 5.0)))
          .contains("column 2 sums to 5.0, expected 4.0");
      assertThat(expected.differenceToSums(2, List.of(0.0, 4.0))).contains("2 rows, expected 3");
      assertThat(expected.differenceToSums(3, List.of(0.0))).contains("1 columns, expected 2");
    }
  }

  private static Optional<String> compare(String first, String second) throws Exception {
    try (BufferAllocator allocator = new RootAllocator();
        DuckPeer duck = new DuckPeer(allocator)) {
      return duck.query(first).differenceTo(duck.query(second));
    }
  }
}
