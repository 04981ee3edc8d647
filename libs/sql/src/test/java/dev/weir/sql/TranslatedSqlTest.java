package dev.weir.sql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TranslatedSqlTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "7 / 2",
        "'*/' || '/*'",
        "'/*/' /* a /* b */ */",
        "'**//**\\/ *\\'",
        "/",
        "*",
        "' */\n'"
      })
  void shouldRetainTheUsersTextOutsideTheTokens(String written) {
    String stored = TranslatedSql.of(written, "f(1) -- note");

    assertThat(TokenSpan.of(stored).compact()).isEqualTo("(f(1))");
    assertThat(TranslatedSql.written(stored)).isEqualTo(written);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT 1; DROP TABLE t", "1) + (2", "1 \\! ls", "'open", "1 /* open"})
  void shouldNotDisplayTextThatWouldEscapeFromADump(String forged) {
    String stored = TranslatedSql.of(forged, "1");

    assertThat(TranslatedSql.written(stored)).isEqualTo(stored);
  }

  @Test
  void shouldReturnOtherSqlUnchanged() {
    String sum = TranslatedSql.of("7 / 2", "3") + " + (1)";

    assertThat(TranslatedSql.written(sum)).isEqualTo(sum);
    assertThat(TranslatedSql.written("now()")).isEqualTo("now()");
  }
}
