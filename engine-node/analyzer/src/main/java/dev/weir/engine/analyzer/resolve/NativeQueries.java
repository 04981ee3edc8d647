package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.ConnectionPrivileges;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Represents a query in an external database's own dialect as an external table. The table has no
 * columns until the database has described the query, which happens only after the whole statement
 * is authorized. Stateless.
 */
public final class NativeQueries {
  private static final String SQL = "weir.native-query";

  private NativeQueries() {}

  /** Returns whether a name is that of a virtual view of {@link ConnectionPrivileges}. */
  public static boolean isVirtual(RelationName name) {
    return name.name().indexOf('#') >= 0 && ConnectionPrivileges.find(name.toProto()).isPresent();
  }

  /**
   * Authorizes a native query.
   *
   * @param view the view or macro that contains the reference; null for the statement
   * @throws WeirException PERMISSION_DENIED, STATEMENT_NOT_SUPPORTED
   */
  static ResolvedExternalTable resolve(
      Relation relation,
      TableReference reference,
      Pin pin,
      Caller caller,
      AuthorLimits authors,
      @Nullable ResolvedView view) {
    RelationName name = RelationName.of(relation.getName());
    if (reference.nativeSql() == null || reference.atUnit() != null) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          name + " is not a table and has no snapshots",
          "Write FROM native_query('connection', $$SELECT …$$).");
    }
    ConnectionAccess.require(relation, caller, Privilege.NATIVE_QUERY);
    if (view != null && !view.authors().isEmpty()) {
      var unused = authors.apply(relation, view);
    }
    return new ResolvedExternalTable(
        name, relation.getPolicy(), pin, new Schema(), Map.of(SQL, reference.nativeSql()), "");
  }

  /** Returns the permission that a viewer of the query's stored output needs. */
  static OutputAccess.Source source(RelationName name) {
    return new OutputAccess.Source(
        List.of(name.namespace()), name.name(), ConnectionPrivileges.VIEW_UUID, "", null, null);
  }

  /**
   * Returns the SQL of a native query; empty for a relation of the catalog, whatever properties
   * users gave it.
   */
  public static Optional<String> findSql(ResolvedRelation relation) {
    return relation instanceof ResolvedExternalTable table && isVirtual(table.name())
        ? Optional.of(table.properties().get(SQL))
        : Optional.empty();
  }

  /** Returns a native query with the columns that its database has described. */
  public static ResolvedExternalTable withColumns(
      ResolvedExternalTable query, Schema schema, Map<String, String> properties) {
    Map<String, String> all = new HashMap<>(properties);
    all.putAll(query.properties());
    return new ResolvedExternalTable(
        query.name(), query.policy(), query.pin(), schema, Map.copyOf(all), "");
  }

  /** Returns only the relations of the catalog. */
  public static Resolution omit(Resolution resolution) {
    if (!resolution.readsExternal()) {
      return resolution;
    }
    Map<RelationKey, ResolvedRelation> stored = new LinkedHashMap<>(resolution.relations());
    stored.keySet().removeIf(key -> isVirtual(key.name()));
    return resolution.withRelations(stored);
  }
}
