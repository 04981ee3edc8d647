package dev.weir.operator.warehouse.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.GoldenYaml;
import dev.weir.operator.TestingConfig;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the objects of a Warehouse with golden files. */
class WarehouseObjectsTest {
  private static final String FOLDER = "warehouse";

  @ParameterizedTest
  @CsvSource({
    "development, 1, false",
    "production, 3, true",
    "managed, 3, true",
  })
  void shouldBuildTheObjectsOfTheGoldenFile(String name, int metaReplicas, boolean founded) {
    Warehouse warehouse = GoldenYaml.in(FOLDER, name, Warehouse.class);

    List<HasMetadata> objects =
        WarehouseObjects.of(
            TestingWarehouseModels.of(
                warehouse, TestingConfig.withoutLeaderElection(), metaReplicas, founded));

    GoldenYaml.check(FOLDER, name, objects);
  }

  @Test
  void shouldGenerateDistinctSecretsOf256RandomBits() {
    Warehouse warehouse = GoldenYaml.in(FOLDER, "development", Warehouse.class);
    WarehouseModel model =
        TestingWarehouseModels.of(warehouse, TestingConfig.withoutLeaderElection(), 1, false);

    for (WarehouseSecrets.GeneratedSecret desired : WarehouseSecrets.specs(warehouse)) {
      Secret one = WarehouseSecrets.generate(model, desired);
      Secret other = WarehouseSecrets.generate(model, desired);

      assertThat(desired.random()).isNotEmpty();
      for (String key : desired.random()) {
        assertThat(java.util.Base64.getUrlDecoder().decode(one.getStringData().get(key)))
            .hasSize(32);
        assertThat(one.getStringData().get(key)).isNotEqualTo(other.getStringData().get(key));
      }
      assertThat(one.getMetadata().getOwnerReferences()).isEmpty();
    }
  }

  @Test
  void shouldNotApplySecretData() {
    Warehouse warehouse = GoldenYaml.in(FOLDER, "development", Warehouse.class);
    WarehouseModel model =
        TestingWarehouseModels.of(warehouse, TestingConfig.withoutLeaderElection(), 1, false);

    assertThat(WarehouseSecrets.metadata(model))
        .hasSize(5)
        .allSatisfy(
            object -> {
              assertThat(((Secret) object).getData()).isNullOrEmpty();
              assertThat(((Secret) object).getStringData()).isNullOrEmpty();
            });
  }
}
