package dev.weir.web.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.content.ObjectLabel;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.identity.ContentKind;
import dev.weir.sql.SqlText;
import dev.weir.web.api.catalog.DescriptionRequest;
import dev.weir.web.api.catalog.FileEntry;
import dev.weir.web.api.catalog.SnapshotEntry;
import dev.weir.web.api.catalog.TableResponse;
import dev.weir.web.catalog.CatalogService.Loaded;
import dev.weir.web.content.ContentIndex;
import dev.weir.web.content.VisitLog;
import dev.weir.web.rows.EncodedRows;
import dev.weir.web.rows.RowsEncoder;
import java.util.List;
import org.apache.iceberg.Table;
import org.jspecify.annotations.Nullable;

/** Serves the details, snapshots, files and sample rows of a table or view. Thread-safe. */
public final class TableService {
  /** Maximum number of snapshots, files or rows per request. */
  public static final int LIMIT_MAX = 1_000;

  private static final long PROFILES_MAX = 500;

  private final CatalogService catalog;
  private final DescriptionWriter descriptions;
  private final DynamicTableReader dynamicTables;
  private final QueryGateway gateway;
  private final VisitLog visits;
  private final ContentIndex content;
  private final AuditLog audit;
  private final Cache<String, TableProfile> profiles =
      Caffeine.newBuilder().maximumSize(PROFILES_MAX).build();

  public TableService(
      CatalogService catalog,
      CatalogAccess access,
      DynamicTableReader dynamicTables,
      QueryGateway gateway,
      VisitLog visits,
      ContentIndex content,
      AuditLog audit) {
    this.catalog = catalog;
    this.descriptions = new DescriptionWriter(access);
    this.dynamicTables = dynamicTables;
    this.gateway = gateway;
    this.visits = visits;
    this.content = content;
    this.audit = audit;
  }

  /**
   * Returns the details of a table or view and records the visit.
   *
   * @throws WeirException TABLE_NOT_FOUND, NAMESPACE_NOT_FOUND
   */
  public TableResponse read(Caller caller, String namespace, String name) {
    Loaded loaded = catalog.load(caller, namespace, name);
    visits.visit(caller, ContentKind.TABLE, loaded.relation().qualifiedName());
    return toResponse(caller, loaded);
  }

  /**
   * Like {@link #read}, but does not add the table to the caller's recent visits or to the audit
   * log. Used by reconcilers.
   */
  public TableResponse readWithoutVisit(Caller caller, String namespace, String name) {
    return toResponse(caller, catalog.load(caller, namespace, name));
  }

  /**
   * Updates the descriptions, owner and tags of a table or view and its columns.
   *
   * @return the updated table
   * @throws WeirException TABLE_NOT_FOUND, NAMESPACE_NOT_FOUND, COLUMN_NOT_FOUND, PERMISSION_DENIED
   *     without the ALTER privilege, BAD_REQUEST, COMMIT_CONFLICT
   */
  public TableResponse describe(
      Caller caller, String namespace, String name, DescriptionRequest request) {
    VisibleRelation relation = catalog.load(caller, namespace, name).relation();
    relation.require(Privilege.ALTER);
    String label = ObjectLabel.of(ContentKind.TABLE, relation.qualifiedName());
    try {
      DescriptionLimits.check(request);
      descriptions.write(relation, request);
      audit.record(caller, "describe", label, AuditLog.OK);
    } catch (WeirException e) {
      audit.record(caller, "describe", label, e.code().name());
      throw e;
    }
    return toResponse(caller, catalog.load(caller, relation.namespace(), relation.name()));
  }

  /**
   * A table or column that the caller is authorized to drop, with canonical names.
   *
   * @param column null for the whole table
   */
  public record Droppable(String namespace, String name, @Nullable String column) {
    /** Returns the table name as {@code namespace.table}. */
    public String table() {
      return namespace + "." + name;
    }
  }

  /**
   * Resolves a table or column and checks that the caller may drop it.
   *
   * @param column null for the whole table
   * @throws WeirException TABLE_NOT_FOUND, NAMESPACE_NOT_FOUND, COLUMN_NOT_FOUND,
   *     PERMISSION_DENIED, or BAD_REQUEST if a Table resource manages the table
   */
  public Droppable findDroppable(
      Caller caller, String namespace, String name, @Nullable String column) {
    Loaded loaded = catalog.load(caller, namespace, name);
    VisibleRelation relation = loaded.relation();
    relation.require(column == null ? Privilege.DROP : Privilege.ALTER);
    if (DescriptionProperties.isManaged(loaded.metadata().properties())) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          relation.qualifiedName() + " is managed by a Table resource.",
          "First change or delete the Table resource in its YAML file, in Git or with kubectl.");
    }
    String found = column == null ? null : loaded.metadata().findColumn(column).name();
    return new Droppable(relation.namespace(), relation.name(), found);
  }

  /**
   * Drops the table or column with SQL, without checking for dependents. The gateway audits the
   * statement.
   */
  public void drop(Caller caller, Droppable request) {
    String table = SqlText.table(request.namespace(), request.name());
    String sql =
        request.column() == null
            ? "DROP TABLE " + table
            : "ALTER TABLE " + table + " DROP COLUMN " + SqlText.name(request.column());
    var unused = gateway.run(QueryRequest.of(caller, sql, Origin.of(Origin.Kind.REST)));
  }

  private TableResponse toResponse(Caller caller, Loaded loaded) {
    VisibleRelation relation = loaded.relation();
    Table table = loaded.metadata().table();
    TableProfile profile =
        table == null
            ? TableProfile.EMPTY
            : profiles.get(relation.metadataLocation(), unused -> TableProfiler.profile(table));
    return TableDescription.of(
        relation,
        loaded.metadata(),
        profile,
        content.listUsedBy(caller, relation.qualifiedName()),
        dynamicTables.find(caller, relation, loaded.metadata().properties()).orElse(null));
  }

  /** Lists the snapshots, newest first. Returns an empty list for a view. */
  public List<SnapshotEntry> listSnapshots(
      Caller caller, String namespace, String name, int limit) {
    checkLimit(limit);
    Loaded loaded = catalog.load(caller, namespace, name);
    Table table = loaded.metadata().table();
    return table == null
        ? List.of()
        : TableSnapshots.list(table, limit, loaded.relation().hasRowFilter());
  }

  /**
   * Lists the data files of a snapshot in path order. Returns an empty list for a view.
   *
   * @param snapshot the snapshot ID; null for the current snapshot
   */
  public List<FileEntry> listFiles(
      Caller caller, String namespace, String name, int limit, @Nullable String snapshot) {
    checkLimit(limit);
    Loaded loaded = catalog.load(caller, namespace, name);
    Table table = loaded.metadata().table();
    return table == null ? List.of() : TableFiles.list(loaded.relation(), table, snapshot, limit);
  }

  /** Returns the first rows, with the caller's row filters and column masks applied. */
  public EncodedRows sample(Caller caller, String namespace, String name, int limit) {
    checkLimit(limit);
    VisibleRelation relation = catalog.load(caller, namespace, name).relation();
    String sql =
        "SELECT * FROM " + SqlText.table(relation.namespace(), relation.name()) + " LIMIT " + limit;
    return RowsEncoder.encode(
        gateway.run(QueryRequest.of(caller, sql, Origin.of(Origin.Kind.REST))), limit);
  }

  private static void checkLimit(int limit) {
    if (limit < 1 || limit > LIMIT_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'limit' is out of range: " + limit + ".",
          "Set 'limit' to a number from 1 to " + LIMIT_MAX + ".");
    }
  }
}
