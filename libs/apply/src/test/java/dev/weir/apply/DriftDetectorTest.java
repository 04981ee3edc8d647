package dev.weir.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.owner.ManagedKind;
import dev.weir.crds.WeirResource;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DriftDetectorTest extends AppliersFixture {
  private static final String REVISIONS = Claim.OWNERS + "/NOTEBOOK/revisions";

  @Test
  void shouldReturnAResourceOnlyAfterItsRevisionHasChanged() throws IOException {
    WeirResource<?, ?> notebook = apply("flights/notebook.yaml");
    DriftDetector detector = new DriftDetector(ManagedKind.NOTEBOOK);

    server.set(REVISIONS, "{\"evening-delays\": \"1\"}");
    assertThat(poll(detector, notebook)).containsExactly(1, 1, 0, 0, 0, 0);

    server.set(REVISIONS, "{\"evening-delays\": \"2\"}");
    assertThat(poll(detector, notebook)).containsExactly(1, 1, 0, 0, 0, 0);
  }

  private WeirResource<?, ?> apply(String example) throws IOException {
    WeirResource<?, ?> resource = add(example).getFirst().resource();
    setStatus(resource, appliers.apply(resource, NOW));
    return resource;
  }

  /** Returns the number of resources that each of six polls finds. */
  private List<Integer> poll(DriftDetector detector, WeirResource<?, ?> resource) {
    return Stream.generate(() -> detector.poll(server.api(), () -> List.of(resource)).size())
        .limit(6)
        .toList();
  }
}
