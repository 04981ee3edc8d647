package dev.weir.engine.analyzer.parse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SimilarityTest {

  @Test
  void shouldSuggestNameForTypo() {
    assertThat(Similarity.nearest("custmer", List.of("id", "customer"))).isEqualTo("customer");
    assertThat(Similarity.nearest("default.ordres", List.of("default.orders", "sales.orders")))
        .isEqualTo("default.orders");
    assertThat(Similarity.nearest("ID", List.of("id"))).isEqualTo("id");
  }

  @Test
  void shouldNotSuggestForShortNames() {
    assertThat(Similarity.nearest("x", List.of("y", "id", "ab"))).isNull();
    assertThat(Similarity.nearest("ab", List.of("ac", "b"))).isNull();
    assertThat(Similarity.nearest("default.u", List.of("default.t", "default.ut"))).isNull();
    assertThat(Similarity.nearest("default.orders", List.of("sales.orders"))).isNull();
  }
}
