package dev.weir.engine.stream.postgres;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.weir.contracts.json.JsonMappers;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.iceberg.Schema;

/**
 * The mapping of a source table to its target table. Stored as JSON in the target's properties.
 *
 * @param targets the target of each column of {@code source}, in the same order
 */
record ReplicaLayout(TableDefinition source, List<Target> targets) {

  /**
   * A column of the target table.
   *
   * @param sourceType the name of the source column's base type, with an underscore per dimension
   */
  record Target(int fieldId, String name, String sourceType) {}

  static ReplicaLayout parse(String json) {
    try {
      return JsonMappers.LENIENT.readValue(json, ReplicaLayout.class);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  String toJson() {
    return JsonMappers.LENIENT.valueToTree(this).toString();
  }

  /** Returns whether the target table still has all mapped columns. */
  boolean matches(Schema schema) {
    return targets.stream()
        .allMatch(target -> target.name().equals(schema.findColumnName(target.fieldId())));
  }
}
