package dev.weir.engine.write.table;

import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.analyzer.refresh.RefreshState;
import dev.weir.storage.iceberg.ReplicaRule;
import java.util.Map;
import java.util.Objects;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.jspecify.annotations.Nullable;

/** Refuses changes to the rows and columns of a dynamic table, except by a refresh. Stateless. */
public final class DynamicTableGuard {
  private DynamicTableGuard() {}

  /** Returns whether a table with these properties is marked as dynamic. */
  public static boolean isDynamic(Map<String, String> properties) {
    return properties.containsKey(DynamicTableDefinition.ID_PROPERTY);
  }

  /** Refuses a dynamic table or a replica before any file is written for it. */
  public static void check(Table table) {
    ReplicaGuard.check(table.properties());
    if (isDynamic(table.properties())) {
      throw refused();
    }
  }

  /** Refuses a commit to a dynamic table unless it is a refresh or keeps the rows and columns. */
  public static void check(@Nullable TableMetadata base, TableMetadata next) {
    if (base == null
        || !isDynamic(base.properties())
        || !Objects.equals(
            base.properties().get(RefreshState.PROPERTY),
            next.properties().get(RefreshState.PROPERTY))) {
      return;
    }
    if (changesContent(base, next)) {
      throw refused();
    }
  }

  /** Returns whether a commit changes the rows or the columns. */
  static boolean changesContent(TableMetadata base, TableMetadata next) {
    boolean addsDefault =
        next.properties().keySet().stream()
            .anyMatch(
                name ->
                    name.startsWith(ColumnDefaults.PREFIX) && !base.properties().containsKey(name));
    return !ReplicaRule.keepsRows(base, next)
        || addsDefault
        || base.currentSchemaId() != next.currentSchemaId();
  }

  /** Returns the error for a statement that would change a dynamic table's rows or columns. */
  public static WeirException refused() {
    return new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "the table is a dynamic table, whose rows and columns come only from its query",
        "Change its sources, or its query with CREATE OR REPLACE DYNAMIC TABLE. To reuse the name for an ordinary table, drop it first.");
  }
}
