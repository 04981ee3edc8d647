package dev.weir.engine.execution.statement;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.types.SqlTypeNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Removes the columns that Weir cannot read, such as those of Iceberg's type variant, from the
 * tables of a statement that does not use them. Stateless.
 */
final class UnreadableColumns {
  /** Earlier versions of the Iceberg format have only readable types. */
  private static final int FORMAT_VERSION_MIN = 3;

  private UnreadableColumns() {}

  /**
   * @param used computes the field IDs that the statement and its policies may read
   * @throws WeirException STATEMENT_NOT_SUPPORTED if an unreadable column is among them
   */
  static Resolution remove(Resolution resolution, Supplier<Map<RelationKey, Set<Integer>>> used) {
    if (resolution.relations().values().stream().noneMatch(UnreadableColumns::hasAny)) {
      return resolution;
    }
    Map<RelationKey, Set<Integer>> columns = used.get();
    Map<RelationKey, ResolvedRelation> relations = new LinkedHashMap<>(resolution.relations());
    relations.replaceAll(
        (key, relation) ->
            hasAny(relation)
                ? narrow((ResolvedTable) relation, columns.getOrDefault(key, Set.of()))
                : relation);
    return resolution.withRelations(relations);
  }

  private static boolean hasAny(ResolvedRelation relation) {
    return relation instanceof ResolvedTable table
        && table.metadata().formatVersion() >= FORMAT_VERSION_MIN
        && !SqlTypeNames.isReadable(table.schema().asStruct());
  }

  private static ResolvedTable narrow(ResolvedTable table, Set<Integer> used) {
    List<NestedField> readable = new ArrayList<>();
    for (NestedField column : table.schema().columns()) {
      if (SqlTypeNames.isReadable(column.type())) {
        readable.add(column);
      } else if (used.contains(column.fieldId())) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "the column %s of %s has the type %s, which cannot be read"
                .formatted(column.name(), table.name(), SqlTypeNames.forDisplay(column.type())),
            "List the other columns by name, without *.");
      }
    }
    Schema schema =
        new Schema(table.schema().schemaId(), readable, table.schema().identifierFieldIds());
    return new ResolvedTable(
        table.name(),
        table.policy(),
        table.pin(),
        table.metadata(),
        schema,
        table.snapshot(),
        table.foreign());
  }
}
