package dev.weir.engine.write.ddl;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types;

/** Computes a table's columns after RESTORE TABLE. Stateless. */
final class RestoredColumns {
  private RestoredColumns() {}

  /**
   * Returns the present columns together with those that were dropped since a snapshot. These come
   * back in their places and allow NULL, because their defaults are gone. A later column with the
   * name of one of them has no values in the snapshot, and is dropped.
   */
  static Schema of(Schema now, Schema then) {
    Set<String> returning = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    then.columns().stream()
        .filter(column -> now.findField(column.fieldId()) == null)
        .forEach(column -> returning.add(column.name()));
    if (returning.isEmpty()) {
      return now;
    }
    boolean undoRenames =
        now.columns().stream()
            .anyMatch(
                column ->
                    returning.contains(column.name()) && then.findField(column.fieldId()) != null);
    List<Types.NestedField> columns = new ArrayList<>();
    for (Types.NestedField former : then.columns()) {
      Types.NestedField present = now.findField(former.fieldId());
      columns.add(
          present == null
              ? former.asOptional()
              : Types.NestedField.from(present)
                  .withName(undoRenames ? former.name() : present.name())
                  .build());
    }
    Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    columns.forEach(column -> taken.add(column.name()));
    now.columns().stream()
        .filter(
            column -> then.findField(column.fieldId()) == null && !taken.contains(column.name()))
        .forEach(columns::add);
    return new Schema(columns, now.identifierFieldIds());
  }
}
