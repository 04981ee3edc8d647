package dev.weir.engine.stream.postgres;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.federation.PostgresReplicationSession;
import dev.weir.engine.stream.postgres.ColumnMapping.Wanted;
import dev.weir.engine.stream.postgres.ReplicaLayout.Target;
import dev.weir.engine.stream.source.PostgresSettings.SourceTable;
import dev.weir.engine.stream.source.SourceContext;
import dev.weir.engine.stream.source.SourceTransaction;
import dev.weir.sql.SqlText;
import dev.weir.storage.iceberg.StreamOptions;
import dev.weir.types.SqlTypeNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/** Creates a target table, or alters it to have the columns of its source. Used once. */
final class ReplicaSchema {
  /** The table property with the name of the Stream that may replace the table's rows. */
  static final String STREAM_PROPERTY = "weir.replicated-by";

  private final SourceContext context;
  private final SourceTable source;
  private final TableIdentifier name;
  private final String sqlName;
  private final TableDefinition definition;
  private final @Nullable Table existing;
  private final @Nullable ReplicaLayout earlier;
  private final boolean copies;
  private final List<Wanted> all;

  /** The columns that are not excluded. */
  private final List<Wanted> wanted;

  /**
   * Reads the types of the definition's columns through {@code session}.
   *
   * @param target null if it does not exist
   * @param copies whether all rows are replaced in the same transaction
   */
  ReplicaSchema(
      Replication replication,
      PostgresReplicationSession session,
      SourceTable source,
      TableDefinition definition,
      @Nullable ReplicaTable target,
      boolean copies) {
    this.context = replication.context();
    this.source = source;
    this.name = replication.settings().target(source);
    this.sqlName = SqlText.table(name.namespace().levels(), name.name());
    this.definition = definition;
    this.existing = target == null ? null : target.table();
    this.earlier = target == null ? null : target.findLayout().orElse(null);
    this.copies = copies;
    this.all =
        new ColumnMapping(replication, session, source, definition, earlier)
            .map(existing == null ? new Schema() : existing.schema(), copies);
    this.wanted = all.stream().filter(column -> !column.option().excluded()).toList();
    replication
        .exclusions()
        .requireNotExcluded(source, definition.oid(), wanted.stream().map(Wanted::column).toList());
  }

  /**
   * Stages the creation or alteration of the target, and returns its layout.
   *
   * @throws WeirException ALREADY_EXISTS or TYPE_MISMATCH if the target cannot become a replica
   */
  ReplicaLayout apply(SourceTransaction transaction) throws InterruptedException {
    validate();
    if (existing == null) {
      create(transaction);
    }
    Table table = transaction.loadTable(name);
    requireReplaceable(table);
    boolean replica = table.properties().containsKey(STREAM_PROPERTY);
    if (!replica) {
      table.updateProperties().set(STREAM_PROPERTY, context.name()).commit();
    }
    dropAndRename(transaction, table.schema());
    Schema schema = transaction.loadTable(name).schema();
    for (Wanted column : wanted) {
      NestedField field = schema.caseInsensitiveFindField(column.name());
      if (field == null) {
        add(transaction, column, schema);
      } else if (!fits(field, column)) {
        retype(transaction, field, column, replica);
      }
    }
    return layout(transaction.loadTable(name).schema());
  }

  /** Adds a column before the next source column that the target already has. */
  private void add(SourceTransaction transaction, Wanted column, Schema schema)
      throws InterruptedException {
    alter(transaction, "ADD COLUMN " + column.declaration());
    wanted.stream()
        .skip(wanted.indexOf(column))
        .map(next -> schema.caseInsensitiveFindField(next.name()))
        .filter(Objects::nonNull)
        .findFirst()
        .ifPresent(
            next ->
                transaction
                    .loadTable(name)
                    .updateSchema()
                    .moveBefore(column.name(), next.name())
                    .commit());
  }

  private ReplicaLayout layout(Schema schema) {
    List<Target> targets = new ArrayList<>();
    Set<String> optionColumns = new HashSet<>(earlier == null ? Set.of() : earlier.optionColumns());
    for (Wanted column : all) {
      ColumnOption option = column.option();
      Optional.ofNullable(option.name()).ifPresent(optionColumns::add);
      if (option.excluded()) {
        targets.add(new Target(0, column.name(), "", option.name(), true, null));
      } else {
        NestedField field = schema.caseInsensitiveFindField(column.name());
        targets.add(
            new Target(
                field.fieldId(),
                field.name(),
                column.sourceType(),
                option.name(),
                false,
                option.type()));
      }
    }
    return new ReplicaLayout(
        definition, targets, copies || Objects.requireNonNull(earlier).trimmed(), optionColumns);
  }

  /** Fails if a column is not published, or if the target exists and cannot become a replica. */
  void validate() {
    for (Wanted column : wanted) {
      if (!definition.members().values().stream()
          .allMatch(member -> member.columns().contains(column.column().number()))) {
        throw new WeirException(
            ErrorCode.INVALID_RESOURCE,
            "the column %s of %s is not published"
                .formatted(column.name(), SourceCatalog.displayName(source)),
            "Add it to the publication's column list, or to excludeColumns in postgres.tableOptions.");
      }
    }
    if (existing != null) {
      requireReplaceable(existing);
      requireKey(existing.schema(), successors(existing.schema()));
    }
  }

  /** Returns whether the existing target only needs columns renamed and empty columns added. */
  boolean retainsValues() {
    Schema schema = Objects.requireNonNull(existing).schema();
    Map<Integer, Optional<Wanted>> successors = successors(schema);
    return successors.entrySet().stream()
            .allMatch(
                each ->
                    each.getValue()
                        .filter(column -> fits(schema.findField(each.getKey()), column))
                        .isPresent())
        && wanted.stream()
            .map(column -> schema.caseInsensitiveFindField(column.name()))
            .allMatch(field -> field == null || successors.containsKey(field.fieldId()));
  }

  private void create(SourceTransaction transaction) throws InterruptedException {
    List<String> parts = new ArrayList<>(wanted.stream().map(Wanted::declaration).toList());
    if (!keyNames().isEmpty()) {
      parts.add("PRIMARY KEY (" + SqlText.names(keyNames()) + ")");
    }
    String[] levels = name.namespace().levels();
    context.execute(
        "CREATE NAMESPACE IF NOT EXISTS "
            + List.of(levels).stream().map(SqlText::name).collect(Collectors.joining(".")));
    transaction.execute("CREATE TABLE %s (%s)".formatted(sqlName, String.join(", ", parts)));
  }

  private List<String> keyNames() {
    return wanted.stream().filter(Wanted::key).map(Wanted::name).toList();
  }

  /** A copy deletes all rows of the table, so it must be new or belong to this Stream. */
  private void requireReplaceable(Table table) {
    String owner = table.properties().get(STREAM_PROPERTY);
    if (owner == null ? table.currentSnapshot() != null : !owner.equals(context.name())) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "the table %s %s"
              .formatted(
                  name, owner == null ? "already has data" : "belongs to the stream " + owner),
          "Drop or rename the table, or replicate into another namespace.");
    }
    if (StreamOptions.versionColumn(table.schema(), table.properties()).isPresent()) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          "the table " + name + " has a version column, but PostgreSQL's commit order applies",
          "Run ALTER TABLE " + name + " SET (version_column = '').");
    }
  }

  /** Returns, by field ID, what became of the source column of each replicated target column. */
  private Map<Integer, Optional<Wanted>> successors(Schema schema) {
    Map<Integer, Optional<Wanted>> successors = new HashMap<>();
    if (earlier == null) {
      schema.columns().stream()
          .filter(this::isObsolete)
          .forEach(field -> successors.put(field.fieldId(), Optional.empty()));
      return successors;
    }
    earlier.targets().forEach(target -> successors.put(target.fieldId(), Optional.empty()));
    for (Wanted column : wanted) {
      int index = earlier.indexOf(definition, column.column());
      if (index >= 0) {
        successors.put(earlier.targets().get(index).fieldId(), Optional.of(column));
      }
    }
    successors.keySet().removeIf(id -> schema.findField(id) == null);
    return successors;
  }

  /**
   * Decides by name whether to drop a column of a target without a layout, as after a resync. A
   * column that the source has lost would be all NULL; a column with a default is the user's.
   */
  private boolean isObsolete(NestedField field) {
    if (existing == null
        || wanted.stream().anyMatch(column -> column.name().equalsIgnoreCase(field.name()))) {
      return false;
    }
    return existing.properties().containsKey(STREAM_PROPERTY)
        && ColumnDefaults.of(existing.schema(), existing.properties()).describe(field) == null;
  }

  private void requireKey(Schema schema, Map<Integer, Optional<Wanted>> successors) {
    Set<String> actual =
        schema.identifierFieldIds().stream()
            .map(
                id ->
                    successors.containsKey(id)
                        ? successors.get(id).map(Wanted::name).orElse("")
                        : schema.findColumnName(id))
            .map(ReplicaSchema::fold)
            .collect(Collectors.toSet());
    if (!actual.equals(keyNames().stream().map(ReplicaSchema::fold).collect(Collectors.toSet()))) {
      throw mismatch(
          "its primary key differs from the source's (" + String.join(", ", keyNames()) + ")");
    }
  }

  private void dropAndRename(SourceTransaction transaction, Schema schema)
      throws InterruptedException {
    Map<String, String> renames = new HashMap<>();
    for (Map.Entry<Integer, Optional<Wanted>> successor : successors(schema).entrySet()) {
      String current = schema.findColumnName(successor.getKey());
      if (successor.getValue().isEmpty()) {
        alter(transaction, "DROP COLUMN " + SqlText.name(current));
        continue;
      }
      String next = successor.getValue().get().name();
      if (fold(next).equals(fold(current))) {
        continue;
      }
      // Columns may have exchanged names, so a name that is in use is reached in two steps.
      if (schema.caseInsensitiveFindField(next) != null) {
        String temporary = "weir_renaming_" + successor.getKey();
        if (!temporary.equals(current)) {
          rename(transaction, current, temporary);
        }
        renames.put(temporary, next);
      } else {
        rename(transaction, current, next);
      }
    }
    for (Map.Entry<String, String> rename : renames.entrySet()) {
      rename(transaction, rename.getKey(), rename.getValue());
    }
  }

  private void rename(SourceTransaction transaction, String from, String to)
      throws InterruptedException {
    alter(transaction, "RENAME COLUMN " + SqlText.name(from) + " TO " + SqlText.name(to));
  }

  private void retype(
      SourceTransaction transaction, NestedField field, Wanted column, boolean replica)
      throws InterruptedException {
    String change =
        "ALTER COLUMN " + SqlText.name(field.name()) + " TYPE " + SqlTypeNames.of(column.type());
    if (canHold(column.type(), field.type())) {
      alter(transaction, change);
    } else if (replica && copies && !column.key()) {
      // The conversion keeps the column's position, comment and tags, and has no rows to rewrite.
      transaction
          .loadTable(name)
          .newDelete()
          .deleteFromRowFilter(Expressions.alwaysTrue())
          .commit();
      alter(transaction, change + " USING NULL");
    } else {
      throw mismatch(
          "its column %s has the type %s instead of %s"
              .formatted(
                  field.name(), SqlTypeNames.of(field.type()), SqlTypeNames.of(column.type())));
    }
  }

  private static boolean fits(NestedField field, Wanted column) {
    return column.option().type() == null
        ? canHold(field.type(), column.type())
        : field.type().equals(column.type());
  }

  private static boolean canHold(Type column, Type value) {
    if (column.isListType() && value.isListType()) {
      return canHold(column.asListType().elementType(), value.asListType().elementType());
    }
    return column.isPrimitiveType()
        && value.isPrimitiveType()
        && TypeUtil.isPromotionAllowed(value, column.asPrimitiveType());
  }

  private void alter(SourceTransaction transaction, String action) throws InterruptedException {
    transaction.execute("ALTER TABLE " + sqlName + " " + action);
  }

  private WeirException mismatch(String cause) {
    return new WeirException(
        ErrorCode.TYPE_MISMATCH,
        "the table %s cannot replicate %s: %s"
            .formatted(name, SourceCatalog.displayName(source), cause),
        "Drop or rename the table. The Stream then creates it again and copies all rows.");
  }

  private static String fold(String name) {
    return name.toLowerCase(Locale.ROOT);
  }
}
