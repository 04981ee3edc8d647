package dev.weir.operator.warehouse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.warehouse.Warehouse;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisabledComponentsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {} | spec.redis spec.worker spec.search spec.mail spec.web.ingress
          {cache: {backend: None}, redis: {managed: {}}, worker: {}} | spec.cache.backend spec.search spec.mail spec.web.ingress
          {redis: {managed: {}}, worker: {}, search: {managed: {}}} | spec.mail spec.web.ingress
          {mail: {host: m, from: a@b}, web: {ingress: {host: h}}, search: {external: {url: u}}} | spec.redis spec.worker
          {profile: Production, search: {managed: {}}, worker: {replicasMin: 0}} | spec.redis spec.worker.replicasMin spec.search.external spec.mail spec.web.ingress
          """)
  void shouldListTheFieldThatEnablesEachComponent(String spec, String fields) {
    Warehouse warehouse =
        Serialization.unmarshal("metadata: {name: a}\nspec: " + spec, Warehouse.class);

    assertThat(new WarehouseStatusFactory(warehouse, Instant.EPOCH).paused().disabledComponents())
        .map(component -> component.enableWith())
        .containsExactly(fields.split(" ", -1));
  }
}
