package dev.weir.e2e.cluster.build;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class PythonEnvironmentTest {
  @Test
  void shouldAbortATestWhoseInterpreterIsMissing() {
    assertThatThrownBy(() -> PythonEnvironment.python("python0.1", ""))
        .isInstanceOf(TestAbortedException.class)
        .hasMessageEndingWith("NOT TESTED: python0.1 is not on the PATH");
  }
}
