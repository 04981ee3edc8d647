package dev.weir.operator.warehouse.desired;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.GoldenYaml;
import dev.weir.operator.TestingConfig;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The expected objects of a newly created Warehouse: those in the golden files, adapted to the
 * test's namespace.
 */
public final class GoldenState {
  private static final ObjectMapper JSON = new ObjectMapper();

  private GoldenState() {}

  /** Returns the user-provided Secrets that the Warehouse references. */
  public static List<Secret> secretsOf(String golden, String namespace) {
    return RequiredSecret.of(GoldenYaml.in("warehouse", golden, Warehouse.class)).stream()
        .map(
            use ->
                new SecretBuilder()
                    .withNewMetadata()
                    .withName(use.name())
                    .withNamespace(namespace)
                    .endMetadata()
                    .withStringData(
                        use.keys().stream()
                            .collect(Collectors.toMap(key -> key, key -> "of-a-person")))
                    .build())
        .toList();
  }

  /**
   * Returns the expected objects before the meta group exists, when nothing else depends on cluster
   * state.
   */
  public static List<HasMetadata> initialObjects(String golden, Warehouse stored) {
    Warehouse inFile = GoldenYaml.in("warehouse", golden, Warehouse.class);
    int members = inFile.getSpec().meta().replicas();
    // WarehouseObjectsTest proves that the golden file matches the objects built from this
    // resource.
    assertThat(inFile.getSpec()).isEqualTo(stored.getSpec());
    return WarehouseObjects.of(
        TestingWarehouseModels.of(stored, TestingConfig.withoutLeaderElection(), members, false));
  }

  /**
   * Asserts that every field of {@code expected} is in {@code live}, to which the API server may
   * have added others.
   */
  public static void assertContains(HasMetadata live, HasMetadata expected) {
    assertThat(live).as(expected.getKind() + " " + expected.getMetadata().getName()).isNotNull();
    assertContains(
        expected.getKind() + "/" + expected.getMetadata().getName(),
        JSON.valueToTree(live),
        JSON.valueToTree(expected));
  }

  private static void assertContains(String path, JsonNode live, JsonNode expected) {
    if (expected.isObject()) {
      for (Map.Entry<String, JsonNode> field : expected.properties()) {
        assertContains(path + "." + field.getKey(), live.path(field.getKey()), field.getValue());
      }
    } else if (expected.isArray()) {
      assertThat(live.size()).as(path).isEqualTo(expected.size());
      for (int i = 0; i < expected.size(); i++) {
        assertContains(path + "[" + i + "]", live.path(i), expected.path(i));
      }
    } else if (path.contains(".requests.") || path.contains(".limits.")) {
      assertThat(new Quantity(live.asText()).getNumericalAmount())
          .as(path)
          .isEqualByComparingTo(new Quantity(expected.asText()).getNumericalAmount());
    } else {
      assertThat(live.asText("")).as(path).isEqualTo(expected.asText(""));
    }
  }
}
