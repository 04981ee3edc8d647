package dev.weir.contracts.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SearchConfigTest {

  @Test
  void shouldExtractCredentialsFromTheUrl() {
    SearchConfig config = SearchConfig.parse(" https://ada:p%40ss+:word@search.analytics:9200/ ");

    assertThat(config.address()).isEqualTo(URI.create("https://search.analytics:9200"));
    assertThat(config.user()).isEqualTo("ada");
    assertThat(config.password()).isEqualTo("p@ss+:word");
    assertThat(config.prefix()).isEqualTo("weir");
    assertThat(config.toString()).doesNotContain("p@ss", "p%40ss");
    assertThat(SearchConfig.parse("http://[::1]:9200").user()).isNull();
  }

  @Test
  void shouldApplySettingsFromOutsideTheUrl() {
    SearchConfig config =
        SearchConfig.parse("http://search").withOverrides("bob", "other", null, "a.b");

    assertThat(config.user()).isEqualTo("bob");
    assertThat(config.password()).isEqualTo("other");
    assertThat(config.withOverrides("", "", null, "")).isEqualTo(config);
    assertThatThrownBy(() -> config.withOverrides("", "", null, "A/b"))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining("WEIR_SEARCH_PREFIX");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "secret",
        "redis://:secret@search",
        "http://",
        "http:secret",
        "http://secret@search",
        "http://a b:secret@x",
        "http://ada:secret@search/path",
        "http://ada:secret@search?x=1",
        "http://ada:secret@search:port"
      })
  void shouldRejectAnInvalidUrlWithoutEchoingIt(String url) {
    assertThatThrownBy(() -> SearchConfig.parse(url))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining("WEIR_SEARCH_URL")
        .hasMessageNotContaining("secret");
  }
}
