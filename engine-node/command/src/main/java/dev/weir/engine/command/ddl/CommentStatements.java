package dev.weir.engine.command.ddl;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.ColumnCommand;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.TableAccess;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.UpdateProperties;
import org.apache.iceberg.UpdateSchema;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.SupportsNamespaces;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.view.ReplaceViewVersion;
import org.apache.iceberg.view.SQLViewRepresentation;
import org.apache.iceberg.view.UpdateViewProperties;
import org.apache.iceberg.view.View;
import org.apache.iceberg.view.ViewRepresentation;
import org.apache.iceberg.view.ViewVersion;
import org.jspecify.annotations.Nullable;

/** Runs COMMENT ON. An empty comment is removed. Thread-safe. */
final class CommentStatements {
  /** The property of a table, view or namespace that holds its comment, as in Spark and Trino. */
  static final String PROPERTY = "comment";

  private final CatalogProvider catalogs;
  private final TableAccess access;

  CommentStatements(CatalogProvider catalogs, TableAccess access) {
    this.catalogs = catalogs;
    this.access = access;
  }

  CommandOutput namespace(TableCommand.CommentNamespace comment, QueryContext context) {
    TableAccess.requireAdmin(context.caller(), "COMMENT ON NAMESPACE");
    Namespace name = TableAccess.namespace(access.requireNamespace(comment.namespace(), context));
    // Iceberg's REST client looks up a null key, which Map.of and Set.of reject.
    SupportsNamespaces namespaces = catalogs.namespaces(context.caller());
    return commit(
        "namespace " + name,
        comment.comment(),
        text -> namespaces.setProperties(name, Collections.singletonMap(PROPERTY, text)),
        () -> namespaces.removeProperties(name, Collections.singleton(PROPERTY)));
  }

  CommandOutput relation(TableCommand.CommentRelation comment, QueryContext context) {
    RelationKind kind = comment.view() ? RelationKind.VIEW : RelationKind.TABLE;
    TableIdentifier name =
        TableAccess.identifier(access.require(comment.name(), kind, Privilege.ALTER, context));
    if (comment.view()) {
      UpdateViewProperties update = view(name, context).updateProperties();
      return commit(
          "view " + name,
          comment.comment(),
          text -> update.set(PROPERTY, text).commit(),
          () -> update.remove(PROPERTY).commit());
    }
    UpdateProperties update = catalogs.loadTable(name, context.caller()).updateProperties();
    return commit(
        "table " + name,
        comment.comment(),
        text -> update.set(PROPERTY, text).commit(),
        () -> update.remove(PROPERTY).commit());
  }

  CommandOutput column(ColumnCommand.CommentColumn comment, QueryContext context) {
    Relation relation = access.relation(comment.table(), context);
    TableAccess.requirePrivilege(relation, Privilege.ALTER, context.caller());
    TableIdentifier name = TableAccess.identifier(relation);
    if (relation.getKind() == RelationKind.VIEW) {
      View view = view(name, context);
      String column = ColumnStatements.requireColumn(view.schema(), comment.column()).name();
      return commit(
          "column " + column,
          comment.comment(),
          text -> setDoc(view, column, text),
          () -> setDoc(view, column, null));
    }
    Table table = catalogs.loadTable(name, context.caller());
    String column = ColumnStatements.requireColumn(table.schema(), comment.column()).name();
    UpdateSchema update = table.updateSchema();
    return commit(
        "column " + column,
        comment.comment(),
        text -> update.updateColumnDoc(column, text).commit(),
        () -> update.updateColumnDoc(column, null).commit());
  }

  /** A view's schema is part of its version, so this adds a version with the same query. */
  private static void setDoc(View view, String column, @Nullable String doc) {
    List<Types.NestedField> fields =
        view.schema().columns().stream()
            .map(
                field ->
                    field.name().equals(column)
                        ? Types.NestedField.from(field).withDoc(doc).build()
                        : field)
            .toList();
    ViewVersion current = view.currentVersion();
    ReplaceViewVersion next =
        view.replaceVersion()
            .withSchema(new Schema(fields))
            .withDefaultCatalog(current.defaultCatalog())
            .withDefaultNamespace(current.defaultNamespace());
    for (ViewRepresentation representation : current.representations()) {
      if (representation instanceof SQLViewRepresentation query) {
        next.withQuery(query.dialect(), query.sql());
      }
    }
    next.commit();
  }

  private static CommandOutput commit(
      String object, String comment, Consumer<String> set, Runnable remove) {
    IcebergCatalogCalls.run(
        "set the comment of the " + object, comment.isEmpty() ? remove : () -> set.accept(comment));
    return CommandOutput.status("comment of " + object + (comment.isEmpty() ? " removed" : " set"));
  }

  private View view(TableIdentifier name, QueryContext context) {
    View view =
        IcebergCatalogCalls.call(
            "load the view " + name, () -> catalogs.views(context.caller(), name).loadView(name));
    if (view.properties().containsKey(ResolvedExternalTable.CONNECTION)) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          name + " is a table of an external database",
          "Set the comment in that database.");
    }
    return view;
  }
}
