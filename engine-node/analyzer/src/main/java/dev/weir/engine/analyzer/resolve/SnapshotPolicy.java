package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.engine.analyzer.metadata.SchemaDigests;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.sql.ColumnReferences;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.TypeUtil;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Applies a policy, which meta has fitted to a table's current columns, to the snapshot that a
 * statement reads, however the snapshot was selected. Columns are matched by field ID. Stateless.
 */
public final class SnapshotPolicy {
  private SnapshotPolicy() {}

  /** Throws PERMISSION_DENIED if the caller's policy no longer fits the relation's columns. */
  public static void requireOpen(RelationName name, Policy policy) {
    if (!policy.getClosed().isEmpty()) {
      throw closed(name, policy.getClosed());
    }
  }

  private static WeirException closed(RelationName name, String reason) {
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        name + " is closed to your role: " + reason,
        "Ask an administrator to update the role's row filter or column masks.");
  }

  /**
   * Returns the table with the columns that the caller may see, and the policy in their names.
   *
   * @throws WeirException PERMISSION_DENIED
   */
  static ResolvedTable apply(ResolvedTable table) {
    // A compute node receives the policy of any one of the snapshots that the gateway resolved.
    Policy policy = table.policy().hasCurrent() ? table.policy().getCurrent() : table.policy();
    Schema current = table.metadata().schema();
    Schema schema = table.schema();
    if (schema.schemaId() != current.schemaId() && !showsDropped(policy)) {
      schema = withoutDropped(table.metadata(), Objects.requireNonNull(table.snapshot()));
      if (schema.columns().isEmpty()) {
        throw denied(table, "all of its columns have been dropped since");
      }
    }
    if (schema.schemaId() != current.schemaId()
        && policy.getRowFiltersCount() + policy.getColumnMasksCount() > 0) {
      policy = rewrite(table, policy, schema);
    }
    return new ResolvedTable(
        table.name(), policy, table.pin(), table.metadata(), schema, table.snapshot());
  }

  /** Refuses a foreign table whose filters or masks meta has fitted to outdated columns. */
  public static void requireFitted(Resolution resolution) {
    for (ResolvedTable table : resolution.staleForeignTables()) {
      Policy policy = table.policy().hasCurrent() ? table.policy().getCurrent() : table.policy();
      if (policy.getRowFiltersCount() + policy.getColumnMasksCount() > 0) {
        throw new WeirException(
            ErrorCode.UNAVAILABLE,
            "the columns of " + table.name() + " have changed, and the catalog is not updated yet",
            "Try again, or ask an administrator to run TEST CONNECTION.");
      }
    }
  }

  /**
   * Closes a foreign table in which an unmasked column has had a masked name. Meta knows only the
   * schemas that Weir has read, not those before the connection or between two queries.
   */
  static void requireFormerNamesMasked(RelationName name, Policy policy, ForeignTable table) {
    Set<String> masked =
        (policy.hasCurrent() ? policy.getCurrent() : policy).getColumnMasksMap().keySet();
    // A stale entry is resolved again after its update, or refused by requireFitted.
    if (masked.isEmpty() || table.entry().stale()) {
      return;
    }
    for (Schema schema : table.metadata().schemas()) {
      for (NestedField then : schema.columns()) {
        NestedField now = table.metadata().schema().asStruct().field(then.fieldId());
        if (now != null
            && !now.name().equals(then.name())
            && masked.contains(ColumnReferences.fold(then.name()))
            && !masked.contains(ColumnReferences.fold(now.name()))) {
          throw closed(name, "the masked column " + then.name() + " is now named " + now.name());
        }
      }
    }
  }

  /** A dropped column may have been masked, so a caller with masks never sees it. */
  public static boolean showsDropped(Policy policy) {
    return policy.getPrivilegesList().contains(Privilege.ALTER)
        && policy.getColumnMasksCount() == 0
        && policy.getCurrent().getColumnMasksCount() == 0;
  }

  /** Returns the policy without the privilege that shows dropped columns. */
  static Policy hidingDropped(Policy policy) {
    return policy.toBuilder()
        .clearPrivileges()
        .addAllPrivileges(
            policy.getPrivilegesList().stream().filter(each -> each != Privilege.ALTER).toList())
        .build();
  }

  /** Returns whether the table is read with a column or nested field that has been dropped. */
  static boolean readsDropped(ResolvedTable table) {
    return hasDropped(table.metadata(), table.schema());
  }

  private static boolean hasDropped(TableMetadata table, Schema schema) {
    return schema.schemaId() != table.currentSchemaId()
        && !table.schema().idToName().keySet().containsAll(schema.idToName().keySet());
  }

  /** Returns the schema in which a caller who may not see dropped columns reads a snapshot. */
  public static Schema withoutDropped(TableMetadata table, Snapshot snapshot) {
    Schema schema =
        table
            .schemasById()
            .getOrDefault(
                Objects.requireNonNullElse(snapshot.schemaId(), table.currentSchemaId()),
                table.schema());
    if (!hasDropped(table, schema)) {
      return schema;
    }
    if (snapshot.equals(table.currentSnapshot())) {
      // Reports read as of the present time, and need a column that has replaced a dropped one.
      return table.schema();
    }
    Set<Integer> leaves = new HashSet<>(schema.idToName().keySet());
    leaves.removeIf(
        id -> table.schema().findField(id) == null || schema.findType(id).isNestedType());
    return new Schema(schema.schemaId(), TypeUtil.select(schema.asStruct(), leaves).fields());
  }

  private static Policy rewrite(ResolvedTable table, Policy policy, Schema schema) {
    Schema current = table.metadata().schema();
    Policy.Builder rewritten =
        policy.toBuilder()
            .clearRowFilters()
            .clearColumnMasks()
            .setCurrent(policy)
            .setHash(policy.getHash() + ':' + SchemaDigests.of(current));
    policy
        .getRowFiltersList()
        .forEach(filter -> rewritten.addRowFilters(rewrite(table, filter, schema)));
    for (NestedField column : current.columns()) {
      String mask = policy.getColumnMasksMap().get(ColumnReferences.fold(column.name()));
      NestedField then = schema.asStruct().field(column.fieldId());
      if (mask != null && then != null) {
        rewritten.putColumnMasks(ColumnReferences.fold(then.name()), rewrite(table, mask, schema));
      }
    }
    return rewritten.build();
  }

  private static String rewrite(ResolvedTable table, String expression, Schema schema) {
    Set<String> inputs = ColumnReferences.of(expression);
    Map<String, String> names = new HashMap<>();
    for (NestedField column : table.metadata().schema().columns()) {
      String name = ColumnReferences.fold(column.name());
      NestedField then = schema.asStruct().field(column.fieldId());
      if (then != null) {
        names.put(name, then.name());
        if (inputs.contains(name)) {
          requireSameFields(table, expression, column, schema);
        }
      } else if (inputs.contains(name)) {
        throw denied(
            table,
            "your row filter or mask uses the column " + column.name() + ", which was added later");
      }
    }
    return ColumnReferences.rename(expression, names);
  }

  /** Struct fields cannot be renamed in an expression, because strings can also select them. */
  private static void requireSameFields(
      ResolvedTable table, String expression, NestedField parent, Schema schema) {
    if (!parent.type().isNestedType()) {
      return;
    }
    for (NestedField field : parent.type().asNestedType().fields()) {
      NestedField then = schema.findField(field.fieldId());
      boolean same = then != null && then.name().equalsIgnoreCase(field.name());
      if (!same && ColumnReferences.mentions(expression, field.name())) {
        throw denied(
            table,
            "your row filter or mask uses the field "
                + field.name()
                + ", which was added or renamed later");
      }
      requireSameFields(table, expression, field, schema);
    }
  }

  private static WeirException denied(ResolvedTable table, String reason) {
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "you cannot read this snapshot of " + table.name() + ": " + reason,
        "Read a later snapshot, or ask an administrator.");
  }
}
