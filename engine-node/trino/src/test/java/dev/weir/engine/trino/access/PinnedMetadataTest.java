package dev.weir.engine.trino.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;

class PinnedMetadataTest {
  private static final Schema FIRST = schema("a", "b");
  private static final Schema RENAMED = schema("c", "b");
  private static final Schema REUSED = schema("c", "a");

  private static Schema schema(String first, String second) {
    return new Schema(
        Types.NestedField.optional(1, first, Types.LongType.get()),
        Types.NestedField.optional(2, second, Types.LongType.get()));
  }

  @Test
  void shouldFindANameThatPassedToAnotherColumn() {
    assertThat(PinnedMetadata.findAmbiguousName(REUSED, List.of(REUSED, FIRST))).contains("a");
    assertThat(PinnedMetadata.findAmbiguousName(REUSED, List.of(FIRST, RENAMED))).contains("a");
  }

  @Test
  void shouldAcceptASingleSchemaAndAPlainRename() {
    assertThat(PinnedMetadata.findAmbiguousName(REUSED, List.of(FIRST, FIRST))).isEmpty();
    assertThat(PinnedMetadata.findAmbiguousName(RENAMED, List.of(RENAMED, FIRST))).isEmpty();
  }
}
