package dev.weir.engine.stream.postgres;

import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.storage.iceberg.StreamOptions;
import java.util.List;
import java.util.Optional;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;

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
    return InternalJson.read(JsonMappers.LENIENT, json, ReplicaLayout.class);
  }

  String toJson() {
    return JsonMappers.LENIENT.valueToTree(this).toString();
  }

  /** Returns how the target table was altered so that changes no longer apply, if it was. */
  Optional<String> findMismatch(Table table) {
    Schema schema = table.schema();
    if (StreamOptions.versionColumn(schema, table.properties()).isPresent()) {
      return Optional.of("its target got a version column");
    }
    return targets.stream()
        .filter(target -> !target.name().equals(schema.findColumnName(target.fieldId())))
        .findFirst()
        .map(target -> "the column " + target.name() + " of its target was dropped or renamed");
  }
}
