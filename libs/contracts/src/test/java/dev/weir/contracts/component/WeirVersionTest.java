package dev.weir.contracts.component;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class WeirVersionTest {
  @Test
  void shouldEqualTheMavenVersion() {
    assertThat(Path.of("pom.xml"))
        .as("WeirVersion.CURRENT must change with the version of the POMs")
        .content()
        .contains("<artifactId>weir</artifactId><version>" + WeirVersion.CURRENT + "</version>");
  }
}
