package dev.weir.crds.table;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.weir.crds.DeletionPolicy;
import dev.weir.crds.Patterns;
import dev.weir.crds.SpecDefaults;
import dev.weir.crds.reference.WarehouseRef;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The desired state of a Table. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "!has(self.primaryKey) || !has(self.columns) || self.primaryKey.all(k, self.columns.exists(c, c.name == k))",
    message = "primaryKey references a column that is not defined in columns")
@ValidationRule(
    value =
        "!has(self.primaryKey) || self.primaryKey.all(k, self.primaryKey.exists_one(o, o == k))",
    message = "primaryKey must not contain duplicates")
@ValidationRule(
    value =
        "!has(self.sortOrder) || !has(self.columns) || self.sortOrder.all(s, self.columns.exists(c, c.name == s.column))",
    message = "sortOrder references a column that is not defined in columns")
@ValidationRule(
    value =
        "!has(self.partitioning) || !has(self.columns) || self.partitioning.all(p, self.columns.exists(c, c.name =="
            + " p.column))",
    message = "partitioning references a column that is not defined in columns")
@ValidationRule(
    value =
        "has(self.primaryKey) == has(oldSelf.primaryKey) && (!has(self.primaryKey) || self.primaryKey == oldSelf.primaryKey)",
    message = "primaryKey cannot be changed; create a new table and copy the rows")
@ValidationRule(
    value =
        "self.__namespace__ == oldSelf.__namespace__ && (has(self.tableName) == has(oldSelf.tableName)) &&"
            + " (!has(self.tableName) || self.tableName == oldSelf.tableName)",
    message = "namespace and tableName cannot be changed, because the data would not be moved")
@ValidationRule(
    value = "has(self.columns) != has(self.dynamic)",
    message = "specify either columns, or dynamic for a table whose columns come from a query")
@ValidationRule(
    value =
        "!has(self.dynamic) || !(has(self.primaryKey) || has(self.load) || has(self.streaming) || (has(self.retention) && has(self.retention.rows)))",
    message =
        "a dynamic table cannot have primaryKey, load, streaming or retention.rows, because its rows come only from its query")
@ValidationRule(
    value = "has(self.dynamic) == has(oldSelf.dynamic)",
    message = "dynamic cannot be added or removed; create a new table")
public record TableSpec(
    @Required @JsonPropertyDescription("The Warehouse that holds the table.")
        WarehouseRef warehouseRef,
    @Default("default")
        @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription(
            "SQL namespace of the table. Created if it does not exist. Immutable.")
        String namespace,
    @Size(min = 1, max = Patterns.IDENTIFIER_MAX)
        @JsonPropertyDescription("SQL name of the table. Defaults to the resource name. Immutable.")
        @Nullable String tableName,
    @Size(max = 10000) @JsonPropertyDescription("Description of the table, shown in the catalog.")
        @Nullable String description,
    @Size(min = 1, max = 2000)
        @JsonPropertyDescription(
            "Columns of the table, in order; required unless `dynamic` is set. Adding a column or widening a type here changes the table. Removing a column or any other type change is rejected, because data would be lost.")
        List<Column> columns,
    @Size(min = 1, max = 16)
        @JsonPropertyDescription(
            "Columns that uniquely identify a row. Data files are sorted by them. "
                + "Omit it for a table without a key, which cannot take upserts. Immutable.")
        List<@Size(min = 1, max = Patterns.IDENTIFIER_MAX) String> primaryKey,
    @Size(max = 16)
        @JsonPropertyDescription("Columns by which data files are sorted, after the primary key.")
        List<SortField> sortOrder,
    @Size(max = 8)
        @JsonPropertyDescription(
            "Partition fields of the table. If omitted, the table is not partitioned.")
        List<PartitionField> partitioning,
    @JsonPropertyDescription("Retention of old snapshots and rows.") Retention retention,
    @Default("500000000")
        @Min(1000000)
        @Max(10000000000d)
        @JsonPropertyDescription("Target size of data files after compaction, in compressed bytes.")
        Long targetFileSizeBytes,
    @Default("122880")
        @Min(2048)
        @Max(10000000)
        @JsonPropertyDescription(
            "Number of rows per Parquet row group. Smaller row groups make key lookups "
                + "cheaper.")
        Integer rowGroupRows,
    @Min(1)
        @Max(100)
        @JsonPropertyDescription(
            "Number of compute nodes of each cluster that keep the table's files cached under a preloading cache strategy. Defaults to 3, and is limited to the number of nodes.")
        @Nullable Integer replication,
    @JsonPropertyDescription("How streamed rows are applied to the table.")
        @Nullable Streaming streaming,
    @Default("Retain")
        @JsonPropertyDescription(
            "Whether the table and its data are kept (Retain) or dropped (Delete) when this"
                + " resource is deleted.")
        DeletionPolicy deletionPolicy,
    @Size(max = 1000)
        @JsonPropertyDescription(
            "Files with initial data. Each is loaded once, and only if the table was empty "
                + "before the first load.")
        List<LoadSource> load,
    @JsonPropertyDescription(
            "Makes this a dynamic table, which stores the result of a query and refreshes it when a source changes.")
        @Nullable DynamicSpec dynamic) {

  public TableSpec {
    namespace = SpecDefaults.orElse(namespace, "default");
    columns = SpecDefaults.copyOf(columns);
    primaryKey = SpecDefaults.copyOf(primaryKey);
    sortOrder = SpecDefaults.copyOf(sortOrder);
    partitioning = SpecDefaults.copyOf(partitioning);
    retention = SpecDefaults.orElse(retention, new Retention(null, null, null, null));
    targetFileSizeBytes = SpecDefaults.orElse(targetFileSizeBytes, 500_000_000L);
    rowGroupRows = SpecDefaults.orElse(rowGroupRows, 122_880);
    deletionPolicy = SpecDefaults.orElse(deletionPolicy, DeletionPolicy.RETAIN);
    load = SpecDefaults.copyOf(load);
  }
}
