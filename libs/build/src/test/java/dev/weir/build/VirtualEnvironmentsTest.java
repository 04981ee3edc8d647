package dev.weir.build;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import org.junit.jupiter.api.Test;

class VirtualEnvironmentsTest {
  @Test
  void shouldNameAMissingInterpreter() {
    assertThatThrownBy(() -> VirtualEnvironments.python("python0.1", ""))
        .isInstanceOf(WeirException.class)
        .hasMessage("python0.1 is not on the PATH");
  }
}
