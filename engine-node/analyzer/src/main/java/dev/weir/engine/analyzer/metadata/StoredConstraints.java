package dev.weir.engine.analyzer.metadata;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.sql.ColumnReferences;
import dev.weir.sql.TableConstraint;
import dev.weir.sql.TranslatedSql;
import dev.weir.storage.iceberg.ConstraintRule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateProperties;
import org.jspecify.annotations.Nullable;

/**
 * Stores the constraints of a table as JSON in two table properties. They refer to columns by field
 * ID, so they follow a rename and end with a dropped column. A condition is untrusted until it has
 * been validated. Stateless.
 */
public final class StoredConstraints {
  /** The property with the indexes and foreign keys that have no effect. */
  private static final String RECORDED = "weir.constraints.recorded";

  public static final List<String> PROPERTIES = List.of(ConstraintRule.PROPERTY, RECORDED);

  /** A constraint with the column names of the time when it was stored, and their field IDs. */
  private record Entry(TableConstraint constraint, List<Integer> fields) {
    Entry {
      fields = List.copyOf(fields);
      if (fields.size() != constraint.columns().size()
          || !TranslatedSql.isFragment(constraint.condition())) {
        throw new IllegalArgumentException("the constraint is malformed");
      }
    }
  }

  private StoredConstraints() {}

  /** Lists the constraints of a table; see {@link #list(Schema, Map)}. */
  public static List<TableConstraint> list(Table table) {
    return list(table.schema(), table.properties());
  }

  /** Lists the constraints for display and DDL. A malformed property must not prevent either. */
  public static List<TableConstraint> list(Schema schema, Map<String, String> properties) {
    return PROPERTIES.stream()
        .flatMap(name -> parse(schema, properties.get(name)).orElse(List.of()).stream())
        .toList();
  }

  /**
   * Lists the constraints that rows must satisfy.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED if their property is malformed
   */
  public static List<TableConstraint> listEnforced(Schema schema, Map<String, String> properties) {
    return parse(schema, properties.get(ConstraintRule.PROPERTY))
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.STATEMENT_NOT_SUPPORTED,
                    "the table's constraints cannot be enforced: its property "
                        + ConstraintRule.PROPERTY
                        + " is malformed",
                    "Add all constraints again with ALTER TABLE … ADD, which replaces the property."));
  }

  /** Returns the properties for constraints that have the exact column names of the schema. */
  public static Map<String, String> toProperties(Schema schema, List<TableConstraint> constraints) {
    return constraints.stream()
        .map(
            each ->
                new Entry(
                    each,
                    each.columns().stream()
                        .map(name -> schema.asStruct().field(name).fieldId())
                        .toList()))
        .collect(
            Collectors.groupingBy(
                entry -> entry.constraint.kind().isEnforced() ? ConstraintRule.PROPERTY : RECORDED,
                Collectors.collectingAndThen(
                    Collectors.toList(),
                    entries -> JsonMappers.LENIENT.valueToTree(entries).toString())));
  }

  /**
   * Replaces the constraints in a transaction. The empty snapshot makes the catalog refuse a
   * concurrent commit that was prepared for the earlier constraints.
   */
  public static void replace(Transaction change, List<TableConstraint> constraints) {
    Map<String, String> stored = toProperties(change.table().schema(), constraints);
    UpdateProperties update = change.updateProperties();
    PROPERTIES.stream().filter(name -> !stored.containsKey(name)).forEach(update::remove);
    stored.forEach(update::set);
    update.commit();
    change.newFastAppend().commit();
  }

  /** Returns empty if the JSON is malformed. */
  private static Optional<List<TableConstraint>> parse(Schema schema, @Nullable String json) {
    if (json == null) {
      return Optional.of(List.of());
    }
    try {
      return Optional.ofNullable(JsonMappers.LENIENT.readValue(json, Entry[].class))
          .filter(entries -> Stream.of(entries).allMatch(Objects::nonNull))
          .map(
              entries ->
                  Stream.of(entries)
                      .filter(
                          entry ->
                              entry.fields.stream()
                                  .allMatch(id -> schema.asStruct().field(id) != null))
                      .map(entry -> withCurrentNames(entry, schema))
                      .toList());
    } catch (JsonProcessingException malformed) {
      return Optional.empty();
    }
  }

  private static TableConstraint withCurrentNames(Entry entry, Schema schema) {
    TableConstraint stored = entry.constraint;
    List<String> names = entry.fields.stream().map(id -> schema.findField(id).name()).toList();
    if (names.equals(stored.columns())) {
      return stored;
    }
    Map<String, String> renamed = new HashMap<>();
    for (int i = 0; i < names.size(); i++) {
      renamed.put(ColumnReferences.fold(stored.columns().get(i)), names.get(i));
    }
    return stored
        .withColumns(names)
        .withCondition(
            TranslatedSql.edit(stored.condition(), sql -> ColumnReferences.rename(sql, renamed)));
  }
}
