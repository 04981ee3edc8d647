package dev.weir.meta.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateKeysTest {

  @Test
  void shouldReadBackTheNamesInAKey() {
    byte[] relation = StateKeys.relation("t", List.of("größe", "a.b"), "orders \"x\"");

    assertThat(StateKeys.relationNamespaceOf(relation)).containsExactly("größe", "a.b");
    assertThat(StateKeys.relationNameOf(relation)).isEqualTo("orders \"x\"");
    assertThat(StateKeys.namespaceOf(StateKeys.namespace("t", List.of("a", "b"))))
        .containsExactly("a", "b");
    assertThat(StateKeys.nameOf(StateKeys.principal("t", "ada"))).isEqualTo("ada");
  }

  @Test
  void shouldSeparateTenantsWithACommonNamePrefix() {
    assertThat(
            startsWith(StateKeys.relation("acme2", List.of("n"), "x"), StateKeys.relations("acme")))
        .isFalse();
    assertThat(
            startsWith(StateKeys.relation("acme", List.of("n"), "x"), StateKeys.relations("acme")))
        .isTrue();
  }

  @Test
  void shouldSeparateANamespaceFromItsChildrenAndSiblings() {
    byte[] prefix = StateKeys.relationsIn("t", List.of("a"));

    assertThat(startsWith(StateKeys.relation("t", List.of("a"), "x"), prefix)).isTrue();
    assertThat(startsWith(StateKeys.relation("t", List.of("a", "b"), "x"), prefix)).isFalse();
    assertThat(startsWith(StateKeys.relation("t", List.of("ab"), "x"), prefix)).isFalse();
    assertThat(
            startsWith(
                StateKeys.namespace("t", List.of("a", "b")),
                StateKeys.namespacesBelow("t", List.of("a"))))
        .isTrue();
    assertThat(
            startsWith(
                StateKeys.namespace("t", List.of("ab")),
                StateKeys.namespacesBelow("t", List.of("a"))))
        .isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a\0b", "a\u001fb", "line\nbreak", "\ud800", "\u0085"})
  void shouldRefuseNamesThatKeysCannotHold(String name) {
    assertThatThrownBy(() -> NameValidator.check("table", name)).isInstanceOf(WeirException.class);
  }

  @Test
  void shouldAcceptAnyPrintableName() {
    assertThat(NameValidator.check("table", "Größe 国 😀 a.b/c")).isEqualTo("Größe 国 😀 a.b/c");
    assertThatThrownBy(() -> NameValidator.check("table", "x".repeat(NameValidator.LENGTH_MAX + 1)))
        .isInstanceOf(WeirException.class);
  }

  private static boolean startsWith(byte[] key, byte[] prefix) {
    return key.length >= prefix.length && Arrays.equals(Arrays.copyOf(key, prefix.length), prefix);
  }
}
