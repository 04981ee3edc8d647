package dev.weir.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.crds.WeirResource;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.validation.Schemas;
import dev.weir.crds.validation.UnimplementedField;
import dev.weir.crds.yaml.ResourceWriter;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.function.Function;

/**
 * Checks that every field in a custom resource's schema has an effect: changing the field must
 * change the operator's output.
 */
public final class FieldEffects {
  private FieldEffects() {}

  /**
   * Fails if a field has no effect, or has an effect but is listed as unimplemented.
   *
   * @param baseSpec YAML with the fields that other fields need in order to have an effect
   * @param effects returns everything that the operator derives from a resource, except its status
   */
  public static <R extends WeirResource<?, ?>> void assertEveryFieldActs(
      Class<R> type, String baseSpec, Function<R, Object> effects) {
    Kind kind = Kind.find(type.getSimpleName()).orElseThrow();
    JsonNode base = Serialization.unmarshal(baseSpec, JsonNode.class);
    Function<JsonNode, Object> run =
        spec -> effects.apply(resource(type, SchemaLeaf.merge(base, spec)));
    List<SchemaLeaf> leaves = SchemaLeaf.all(Schemas.of(kind).at("/properties/spec"));

    assertThat(leaves).isNotEmpty();
    assertThat(leaves)
        .filteredOn(leaf -> run.apply(leaf.one()).equals(run.apply(leaf.other())))
        .map(leaf -> "spec." + leaf.path())
        .as(
            "fields of %s without effect; implement them or list them in UnimplementedField",
            kind.text())
        .containsExactlyElementsOf(
            leaves.stream()
                .map(leaf -> "spec." + leaf.path())
                .filter(path -> UnimplementedField.isUnread(type, path))
                .toList());
  }

  private static <R extends WeirResource<?, ?>> R resource(Class<R> type, JsonNode spec) {
    ObjectNode document =
        Serialization.unmarshal(
            "metadata: {name: it, namespace: test, uid: '1'}", ObjectNode.class);
    return ResourceWriter.fromTree(type, document.set("spec", spec)).orElseThrow();
  }
}
