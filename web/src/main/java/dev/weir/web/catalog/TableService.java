package dev.weir.web.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.content.ObjectLabel;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.database.ContentKind;
import dev.weir.database.activity.AuditLog;
import dev.weir.sql.SqlText;
import dev.weir.web.api.DescriptionRequest;
import dev.weir.web.api.FileEntry;
import dev.weir.web.api.SnapshotEntry;
import dev.weir.web.api.TableAnswer;
import dev.weir.web.catalog.CatalogService.Loaded;
import dev.weir.web.content.ContentIndex;
import dev.weir.web.content.VisitLog;
import dev.weir.web.rows.EncodedRows;
import dev.weir.web.rows.RowsEncoder;
import java.util.List;
import org.apache.iceberg.Table;
import org.jspecify.annotations.Nullable;

/** One table or view: what it is, its snapshots, files and first rows. Thread-safe. */
public final class TableService {
  /** Snapshots, files or rows that one call may ask for. */
  public static final int LIMIT_MAX = 1_000;

  private static final long PROFILES_MAX = 500;

  private final CatalogService catalog;
  private final DescriptionWriter descriptions;
  private final QueryGateway gateway;
  private final VisitLog visits;
  private final ContentIndex content;
  private final AuditLog audit;
  private final Cache<String, TableProfile> profiles =
      Caffeine.newBuilder().maximumSize(PROFILES_MAX).build();

  public TableService(
      CatalogService catalog,
      CatalogAccess access,
      QueryGateway gateway,
      VisitLog visits,
      ContentIndex content,
      AuditLog audit) {
    this.catalog = catalog;
    this.descriptions = new DescriptionWriter(access);
    this.gateway = gateway;
    this.visits = visits;
    this.content = content;
    this.audit = audit;
  }

  /**
   * @throws WeirException TABLE_NOT_FOUND, NAMESPACE_NOT_FOUND
   */
  public TableAnswer read(Caller caller, String namespace, String name) {
    Loaded loaded = catalog.load(caller, namespace, name);
    visits.visit(caller, ContentKind.TABLE, loaded.relation().qualifiedName());
    return answer(caller, loaded);
  }

  /** As {@link #read}, but records neither a visit nor an audit entry. For reconcilers. */
  public TableAnswer readWithoutVisit(Caller caller, String namespace, String name) {
    return answer(caller, catalog.load(caller, namespace, name));
  }

  /**
   * Changes what is said of a table or view and its columns.
   *
   * @return the table as it is then
   * @throws WeirException TABLE_NOT_FOUND, NAMESPACE_NOT_FOUND, COLUMN_NOT_FOUND, PERMISSION_DENIED
   *     to who may not change the table, BAD_REQUEST, COMMIT_CONFLICT
   */
  public TableAnswer describe(
      Caller caller, String namespace, String name, DescriptionRequest wanted) {
    VisibleRelation relation = catalog.load(caller, namespace, name).relation();
    relation.require(Privilege.ALTER);
    String label = ObjectLabel.of(ContentKind.TABLE, relation.qualifiedName());
    try {
      DescriptionLimits.check(wanted);
      descriptions.write(relation, wanted);
      audit.record(caller, "describe", label, AuditLog.OK);
    } catch (WeirException e) {
      audit.record(caller, "describe", label, e.code().name());
      throw e;
    }
    return answer(caller, catalog.load(caller, relation.namespace(), relation.name()));
  }

  /**
   * A table, or a column of it, that somebody may drop. Names are as the catalog spells them.
   *
   * @param column null: the whole table
   */
  public record Droppable(String namespace, String name, @Nullable String column) {
    /** {@code namespace.table}. */
    public String table() {
      return namespace + "." + name;
    }

    private String label() {
      return column == null
          ? ObjectLabel.of(ContentKind.TABLE, table())
          : ObjectLabel.of(ContentKind.COLUMN, table() + "." + column);
    }
  }

  /**
   * Looks whether the caller may drop a table or column.
   *
   * @param column null: the whole table
   * @throws WeirException TABLE_NOT_FOUND, NAMESPACE_NOT_FOUND, COLUMN_NOT_FOUND,
   *     PERMISSION_DENIED, BAD_REQUEST when a Table resource would make it again
   */
  public Droppable findDroppable(
      Caller caller, String namespace, String name, @Nullable String column) {
    Loaded loaded = catalog.load(caller, namespace, name);
    VisibleRelation relation = loaded.relation();
    relation.require(column == null ? Privilege.DROP : Privilege.ALTER);
    if (Remarks.isManaged(loaded.metadata().properties())) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          relation.qualifiedName() + " follows a Table resource, which would make it again.",
          "Change or delete the resource first: in its file, in Git or with kubectl.");
    }
    String found = column == null ? null : loaded.metadata().findColumn(column).name();
    return new Droppable(relation.namespace(), relation.name(), found);
  }

  /** Drops it as SQL does, whatever uses it. The gateway audits the statement. */
  public void drop(Caller caller, Droppable wanted) {
    String table = SqlText.table(wanted.namespace(), wanted.name());
    String sql =
        wanted.column() == null
            ? "DROP TABLE " + table
            : "ALTER TABLE " + table + " DROP COLUMN " + SqlText.name(wanted.column());
    var unused = gateway.run(QueryRequest.of(caller, sql, Origin.of(Origin.Kind.REST)));
  }

  private TableAnswer answer(Caller caller, Loaded loaded) {
    VisibleRelation relation = loaded.relation();
    Table table = loaded.metadata().table();
    TableProfile profile =
        table == null
            ? TableProfile.EMPTY
            : profiles.get(relation.metadataLocation(), unused -> TableProfiler.profile(table));
    return TableDescription.of(
        relation, loaded.metadata(), profile, content.listUsedBy(caller, relation.qualifiedName()));
  }

  /** The snapshots, newest first; none for a view. */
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
   * The data files of a snapshot, by path; none for a view.
   *
   * @param snapshot id as text; null: the current one
   */
  public List<FileEntry> listFiles(
      Caller caller, String namespace, String name, int limit, @Nullable String snapshot) {
    checkLimit(limit);
    Loaded loaded = catalog.load(caller, namespace, name);
    Table table = loaded.metadata().table();
    return table == null ? List.of() : TableFiles.list(loaded.relation(), table, snapshot, limit);
  }

  /** The first rows, under the caller's policy. */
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
          "'limit' is " + limit + ".",
          "Use a number from 1 to " + LIMIT_MAX + ".");
    }
  }
}
