package dev.weir.engine.stream.postgres;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.federation.ExternalTableColumns;
import dev.weir.engine.federation.PostgresReplicationSession;
import dev.weir.engine.stream.postgres.ReplicaLayout.Target;
import dev.weir.engine.stream.postgres.TableDefinition.Column;
import dev.weir.engine.stream.source.PostgresSettings.SourceTable;
import dev.weir.engine.stream.source.SourceContext;
import dev.weir.sql.SqlText;
import dev.weir.storage.iceberg.StreamOptions;
import dev.weir.types.SqlTypeNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Creates a target table, or alters it to have the columns of its source. Every step can be
 * repeated after a crash. Columns that a user added to the target are left alone.
 */
final class ReplicaSchema {
  /** The table property with the name of the Stream that may replace the table's rows. */
  static final String STREAM_PROPERTY = "weir.replicated-by";

  private final SourceContext context;
  private final SourceTable source;
  private final TableIdentifier name;
  private final String sqlName;
  private final TableDefinition definition;
  private final List<Wanted> wanted;

  /** A source column with the name and type that it should have in the target. */
  private record Wanted(Column column, String name, Type type, String sourceType, boolean key) {
    String declaration() {
      return SqlText.name(name) + " " + SqlTypeNames.of(type);
    }
  }

  /** Reads the types of the definition's columns through {@code session}. */
  ReplicaSchema(
      SourceContext context,
      PostgresReplicationSession session,
      SourceTable source,
      TableIdentifier name,
      TableDefinition definition) {
    this.context = context;
    this.source = source;
    this.name = name;
    this.sqlName = SqlText.table(name.namespace().levels(), name.name());
    this.definition = definition;
    ExternalTableColumns readable =
        session.findColumns(source.schema(), source.name()).orElseThrow(this::unreadable);
    this.wanted = definition.columns().stream().map(column -> map(column, readable)).toList();
  }

  private Wanted map(Column column, ExternalTableColumns readable) {
    List<NestedField> fields = readable.schema().columns();
    Map<String, String> properties = readable.properties();
    for (int i = 0; i < fields.size(); i++) {
      NestedField field = fields.get(i);
      String original =
          properties.getOrDefault(ResolvedExternalTable.COLUMN + field.name(), field.name());
      if (original.equals(column.name())) {
        boolean key = definition.isKey(column);
        Type type = key && !isKeyType(field.type()) ? Types.StringType.get() : field.type();
        String sourceType = properties.get(ResolvedExternalTable.TYPES).split("\n", -1)[i];
        return new Wanted(column, field.name(), type, sourceType, key);
      }
    }
    throw unreadable();
  }

  private static boolean isKeyType(Type type) {
    return type.isPrimitiveType()
        && type.typeId() != Type.TypeID.FLOAT
        && type.typeId() != Type.TypeID.DOUBLE;
  }

  private WeirException unreadable() {
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "the connection cannot read all columns of " + SourceCatalog.displayName(source),
        "Grant SELECT on the table, and include its schema in the Connection's schemas. Specify a"
            + " partitioned table instead of its partitions.");
  }

  /**
   * Creates or alters the target and returns its layout.
   *
   * @param earlier the layout that the target had; null if it has none
   * @throws WeirException ALREADY_EXISTS or TYPE_MISMATCH if the target cannot become a replica
   */
  ReplicaLayout apply(@Nullable ReplicaLayout earlier) throws InterruptedException {
    if (context.findTable(name).isEmpty()) {
      create();
    }
    Table table = context.loadTable(name);
    Map<Integer, Optional<Wanted>> successors = successors(earlier, table.schema());
    requireKey(table.schema(), successors);
    requireReplaceable(table);
    if (!table.properties().containsKey(STREAM_PROPERTY)) {
      table.updateProperties().set(STREAM_PROPERTY, context.name()).commit();
    }
    dropAndRename(table.schema(), successors);
    Schema schema = context.loadTable(name).schema();
    for (Wanted column : wanted) {
      NestedField field = schema.caseInsensitiveFindField(column.name());
      if (field == null) {
        alter("ADD COLUMN " + column.declaration());
      } else if (!canHold(field.type(), column.type())) {
        retype(field, column, successors.containsKey(field.fieldId()));
      }
    }
    Schema result = context.loadTable(name).schema();
    List<Target> targets = new ArrayList<>();
    for (Wanted column : wanted) {
      NestedField field = result.caseInsensitiveFindField(column.name());
      targets.add(new Target(field.fieldId(), field.name(), column.sourceType()));
    }
    return new ReplicaLayout(definition, targets);
  }

  /** Fails if the target exists and must not be replaced. */
  void validate() {
    context.findTable(name).ifPresent(this::requireReplaceable);
  }

  /** Returns whether only columns that the target lacks were added since an earlier layout. */
  boolean onlyExtends(ReplicaLayout earlier, Schema schema) {
    for (int i = 0; i < wanted.size(); i++) {
      String column = wanted.get(i).name();
      if (i < earlier.targets().size()
          ? !earlier.targets().get(i).name().equals(column)
          : schema.caseInsensitiveFindField(column) != null) {
        return false;
      }
    }
    return true;
  }

  private void create() throws InterruptedException {
    List<String> parts = new ArrayList<>(wanted.stream().map(Wanted::declaration).toList());
    if (!keyNames().isEmpty()) {
      parts.add("PRIMARY KEY (" + SqlText.names(keyNames()) + ")");
    }
    String[] levels = name.namespace().levels();
    context.execute(
        "CREATE NAMESPACE IF NOT EXISTS "
            + List.of(levels).stream().map(SqlText::name).collect(Collectors.joining(".")));
    context.execute(
        "CREATE TABLE IF NOT EXISTS %s (%s)".formatted(sqlName, String.join(", ", parts)));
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
  private Map<Integer, Optional<Wanted>> successors(
      @Nullable ReplicaLayout earlier, Schema schema) {
    Map<Integer, Optional<Wanted>> successors = new HashMap<>();
    for (int i = 0; earlier != null && i < earlier.targets().size(); i++) {
      Column before = earlier.source().columns().get(i);
      boolean sameTable = earlier.source().oid() == definition.oid();
      int fieldId = earlier.targets().get(i).fieldId();
      if (schema.findField(fieldId) != null) {
        successors.put(
            fieldId,
            wanted.stream()
                .filter(
                    now ->
                        sameTable
                            ? now.column().number() == before.number()
                            : now.column().name().equals(before.name()))
                .findFirst());
      }
    }
    return successors;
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

  private void dropAndRename(Schema schema, Map<Integer, Optional<Wanted>> successors)
      throws InterruptedException {
    Map<String, String> renames = new HashMap<>();
    for (Map.Entry<Integer, Optional<Wanted>> successor : successors.entrySet()) {
      String current = schema.findColumnName(successor.getKey());
      if (successor.getValue().isEmpty()) {
        alter("DROP COLUMN " + SqlText.name(current));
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
          rename(current, temporary);
        }
        renames.put(temporary, next);
      } else {
        rename(current, next);
      }
    }
    for (Map.Entry<String, String> rename : renames.entrySet()) {
      rename(rename.getKey(), rename.getValue());
    }
  }

  private void rename(String from, String to) throws InterruptedException {
    alter("RENAME COLUMN " + SqlText.name(from) + " TO " + SqlText.name(to));
  }

  private void retype(NestedField field, Wanted column, boolean replicated)
      throws InterruptedException {
    String quoted = SqlText.name(field.name());
    if (canHold(column.type(), field.type())) {
      alter("ALTER COLUMN " + quoted + " TYPE " + SqlTypeNames.of(column.type()));
    } else if (replicated && !column.key()) {
      alter("DROP COLUMN " + quoted);
      alter("ADD COLUMN " + column.declaration());
    } else {
      throw mismatch(
          "its column %s has the type %s instead of %s"
              .formatted(
                  field.name(), SqlTypeNames.of(field.type()), SqlTypeNames.of(column.type())));
    }
  }

  private static boolean canHold(Type column, Type value) {
    if (column.isListType() && value.isListType()) {
      return canHold(column.asListType().elementType(), value.asListType().elementType());
    }
    return column.isPrimitiveType()
        && value.isPrimitiveType()
        && TypeUtil.isPromotionAllowed(value, column.asPrimitiveType());
  }

  private void alter(String action) throws InterruptedException {
    context.execute("ALTER TABLE " + sqlName + " " + action);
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
