package dev.weir.contracts.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import org.junit.jupiter.api.Test;

class ComponentTokenTest {
  private static final String SECRET = "0123456789abcdef0123456789abcdef";

  @Test
  void shouldMatchOnlyTheSameToken() {
    ComponentToken token = ComponentToken.of(SECRET + "\n");

    assertThat(token.matches("Bearer " + SECRET)).isTrue();
    assertThat(token.matches(SECRET)).isFalse();
    assertThat(token.matches("Bearer " + SECRET + "0")).isFalse();
    assertThat(token.matches("")).isFalse();
  }

  @Test
  void shouldRejectAShortToken() {
    assertThatThrownBy(() -> ComponentToken.of("secret"))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> {
              assertThat(e.code()).isEqualTo(ErrorCode.INVALID_CONFIGURATION);
              assertThat(e.getMessage() + e.hint()).doesNotContain("secret");
            });
  }

  @Test
  void shouldOmitTheSecretFromToString() {
    assertThat(ComponentToken.of(SECRET).toString()).doesNotContain(SECRET);
  }
}
