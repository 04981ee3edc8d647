package dev.weir.engine.gateway.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.query.QueryState;
import org.junit.jupiter.api.Test;

class CredentialRedactorTest {
  @Test
  void shouldRedactAScriptThatBeginsWithAQuery() {
    String script = "SELECT 1; CREATE USER u PASSWORD 'tangerine'; SELECT 'x";

    assertThat(CredentialRedactor.redact(script, null, QueryState.FAILED))
        .isEqualTo("SELECT 1; CREATE USER u PASSWORD <redacted>");
  }

  @Test
  void shouldRetainAnInvalidQuery() {
    String query = "SELECT split_part(password, ';', 1)\nFORM users WHERE id = 1;\n";

    assertThat(CredentialRedactor.redact(query, null, QueryState.FAILED)).isEqualTo(query);
  }
}
