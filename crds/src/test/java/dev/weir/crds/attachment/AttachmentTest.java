package dev.weir.crds.attachment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.WeirResource;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.yaml.ResourceParser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AttachmentTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {namespace: red, role: r}                       | platform | NOTEBOOK       | administrator
          {namespace: red, role: r}                       | red      | NOTEBOOK       | r
          {namespace: red, role: r}                       | blue     | NOTEBOOK       | refused
          {namespace: red, role: r}                       | red      | WAREHOUSE_ROLE | refused
          {namespace: red, role: r, kinds: [Table]}       | red      | TABLE          | r
          {namespace: red, role: r, kinds: [Table]}       | red      | REPORT         | refused
          {namespace: platform, role: p}                  | platform | NOTEBOOK       | p
          {namespace: platform, role: p}                  | platform | WAREHOUSE_ROLE | administrator
          {namespace: platform, role: p, kinds: [Report]} | platform | NOTEBOOK       | refused
          """)
  void shouldDecideByNamespaceAndKind(String team, String namespace, Kind kind, String expected)
      throws ReflectiveOperationException {
    String yaml =
        """
        apiVersion: weir.dev/v1alpha1
        kind: Warehouse
        metadata: {name: lake, namespace: platform}
        spec: {teams: [%s]}
        """
            .formatted(team);
    Warehouse warehouse = (Warehouse) ResourceParser.parse("test", yaml).getFirst().resource();
    WeirResource<?, ?> resource = kind.type().getConstructor().newInstance();
    resource.getMetadata().setNamespace(namespace);

    String decision =
        switch (Attachment.of(resource, warehouse)) {
          case Attachment.AsAdministrator() -> "administrator";
          case Attachment.AsTeam attached -> attached.team().role();
          case Attachment.Refused _ -> "refused";
        };

    assertThat(decision).isEqualTo(expected);
  }
}
