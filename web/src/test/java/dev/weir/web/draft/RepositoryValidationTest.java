package dev.weir.web.draft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.yaml.ResourceParser;
import org.junit.jupiter.api.Test;

class RepositoryValidationTest {
  private static final String WAREHOUSE =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Warehouse
      metadata: {name: main, namespace: platform}
      spec:
        profile: Development
        repositories:
          - {url: "https://git.example.com/a"}
          - {url: "https://git.example.com/b", namespace: %s}
      """;

  @Test
  void shouldRefuseTwoRepositoriesForOneNamespace() {
    assertThat(ResourceParser.inspect("w.yaml", WAREHOUSE.formatted("sales")).problems()).isEmpty();
    assertThat(ResourceParser.inspect("w.yaml", WAREHOUSE.formatted("platform")).problems())
        .singleElement()
        .satisfies(
            problem -> assertThat(problem.text()).contains("spec.repositories[1]", "'platform'"));
  }
}
