package dev.weir.web.api.catalog;

import dev.weir.contracts.dynamic.DynamicTableInfo;
import dev.weir.web.api.content.UsedBy;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The details of a table or view.
 *
 * @param namespace namespace levels joined by dots
 * @param name name without the namespace
 * @param doc description; null if not set
 * @param docManaged whether a Table resource sets the description and would revert edits
 * @param owner the responsible person or team; null if not set
 * @param tags search tags
 * @param editable whether the caller may alter the relation, including its description
 * @param primaryKey column names in key order
 * @param sortOrder sort fields such as {@code origin ASC}; empty if unsorted
 * @param partitioning partition fields such as {@code day(at)}; empty if unpartitioned
 * @param rows row count of the current snapshot; 0 for a view; null if a row filter applies
 * @param bytes total size of the data files
 * @param files number of data files
 * @param snapshots number of retained snapshots
 * @param location the table's base location; null for a view
 * @param uuid stable across renames
 * @param formatVersion Iceberg format version; 0 for a view
 * @param usedBy dashboards and notebooks that read the relation
 * @param properties Iceberg table properties, such as file sizes, retention and completed loads;
 *     empty for a view
 * @param sql the view definition; null for a table
 * @param dynamic the query and refresh status; null unless the table is dynamic
 */
public record TableResponse(
    String namespace,
    String name,
    RelationType kind,
    @Nullable String doc,
    boolean docManaged,
    @Nullable String owner,
    List<String> tags,
    boolean editable,
    List<TableColumn> columns,
    List<String> primaryKey,
    List<String> sortOrder,
    List<String> partitioning,
    @Nullable Long rows,
    long bytes,
    long files,
    int snapshots,
    @Nullable String location,
    String uuid,
    int formatVersion,
    long updatedEpochMillis,
    List<UsedBy> usedBy,
    Map<String, String> properties,
    @Nullable String sql,
    @Nullable DynamicTableInfo dynamic) {}
