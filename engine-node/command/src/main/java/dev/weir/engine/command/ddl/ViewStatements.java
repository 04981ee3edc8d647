package dev.weir.engine.command.ddl;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.ViewAuthors;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.Derivation;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.lineage.QuerySources;
import dev.weir.engine.analyzer.resolve.ViewDefinition;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.write.dml.QueryColumns;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableDefinition;
import dev.weir.types.ColumnTypes;
import dev.weir.types.IcebergTypeMapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.iceberg.Schema;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.view.View;
import org.apache.iceberg.view.ViewBuilder;

/** Runs DDL for views, which are stored as Iceberg views in DuckDB's dialect. */
public final class ViewStatements {
  /** Dialect of the SQL text of views. */
  public static final String DIALECT = "duckdb";

  private final CatalogProvider catalogs;
  private final TableAccess access;
  private final QueryColumns queries;

  public ViewStatements(CatalogProvider catalogs, TableAccess access, QueryColumns queries) {
    this.catalogs = catalogs;
    this.access = access;
    this.queries = queries;
  }

  CommandOutput create(TableCommand.CreateView create, QueryContext context, Progress progress)
      throws InterruptedException {
    TableIdentifier name = TableAccess.qualified(create.name(), context);
    access.requireCreate(name.namespace(), context);
    boolean temporary = Scopes.isTemporary(List.of(name.namespace().levels()));
    Optional<Relation> existing = access.find(name, context);
    if (existing.isPresent() && create.ifNotExists()) {
      return CommandOutput.status("view " + name + " already exists");
    }
    boolean replace = existing.isPresent() && create.orReplace();
    if (replace) {
      access.require(name, RelationKind.VIEW, Privilege.DROP, context);
    } else {
      CatalogStatements.requireAbsent(existing, name);
    }
    TableDefinition.requireDistinct(create.columns());
    Map<String, List<String>> ordered = new TreeMap<>();
    List<QuerySources> sources = new ArrayList<>();
    List<Map.Entry<String, String>> columns =
        queries.describe(
            create.query(),
            create.columns(),
            context,
            session -> {
              requireNoCycle(session, name);
              requireStaticColumns(session);
              ordered.putAll(session.orderedColumns());
              sources.add(temporary ? session.sources() : requirePermanent(session.sources()));
            });
    TableDefinition.requireCount(columns.size());
    TableDefinition.requireDistinct(columns.stream().map(Map.Entry::getKey).toList());
    ViewBuilder builder =
        catalogs
            .views(context.caller(), name)
            .buildView(name)
            .withSchema(schema(columns))
            .withProperties(ViewAuthors.definedBy(context.caller()))
            .withProperty(ViewDefinition.ORDERED, ViewDefinition.serializeOrdered(ordered))
            .withProperty(ViewDefinition.TRANSLATED, Boolean.toString(context.translated()))
            .withDefaultNamespace(Namespace.of(context.defaultNamespace().split("\\.", -1)))
            .withQuery(DIALECT, queries.text(create.query(), create.columns()));
    if (replace) {
      // A replaced view retains its properties, and a builder cannot remove one.
      IcebergCatalogCalls.call(
              "load the view " + name, () -> catalogs.views(context.caller(), name).loadView(name))
          .properties()
          .keySet()
          .stream()
          .filter(property -> property.startsWith(ColumnTypes.PREFIX))
          .forEach(property -> builder.withProperty(property, ""));
    }
    builder.withProperties(
        ColumnTypes.derived(columns.stream().map(Map.Entry::getValue).toList()).properties());
    if (create.comment() != null) {
      builder.withProperty(CommentStatements.PROPERTY, create.comment());
    }
    IcebergCatalogCalls.run(
        "create the view " + name, () -> (replace ? builder.replace() : builder.create()).name());
    progress.reportLineage(
        sources
            .getFirst()
            .derive(name.toString(), true, columns.stream().map(Map.Entry::getKey).toList()),
        sources.getFirst().views());
    return CommandOutput.status("view " + name + (replace ? " replaced" : " created"));
  }

  private static void requireNoCycle(SqlSession session, TableIdentifier name) {
    if (session.reads(name)) {
      throw new WeirException(
          ErrorCode.CYCLIC_VIEW,
          "view " + name + " would refer to itself",
          "Select from the view's underlying tables instead.");
    }
  }

  static QuerySources requirePermanent(QuerySources sources) {
    for (String relation : sources.relations()) {
      if (relation.startsWith(Scopes.TEMPORARY + ".")) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "a view cannot read the temporary table " + relation,
            "Copy the rows to a permanent table, or qualify the name if you mean a permanent table.");
      }
    }
    return sources;
  }

  private static void requireStaticColumns(SqlSession session) {
    if (session.hasDataDependentColumns()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the columns of a view cannot depend on the data in its tables",
          "List the PIVOT values explicitly: ON column IN (…).");
    }
  }

  private static Schema schema(List<Map.Entry<String, String>> columns) {
    AtomicInteger nested = new AtomicInteger(columns.size());
    List<Types.NestedField> fields = new ArrayList<>();
    for (Map.Entry<String, String> column : columns) {
      fields.add(
          Types.NestedField.optional(
              fields.size() + 1,
              column.getKey(),
              IcebergTypeMapping.derived(column.getKey(), column.getValue(), nested)));
    }
    return new Schema(fields);
  }

  /** Runs before a rename, so that the view never has its new name without this author. */
  private void addAuthor(TableIdentifier name, Caller caller) {
    View view = catalogs.views(caller, name).loadView(name);
    ViewAuthors.alteredBy(caller, view.properties())
        .forEach((key, value) -> view.updateProperties().set(key, value).commit());
  }

  CommandOutput rename(
      TableCommand.RenameRelation rename, QueryContext context, Progress progress) {
    TableIdentifier name =
        TableAccess.identifier(
            access.require(rename.name(), RelationKind.VIEW, Privilege.ALTER, context));
    TableIdentifier newName = CatalogStatements.newName(rename, name, context);
    access.requireCreate(newName.namespace(), context);
    CatalogStatements.requireAbsent(access.find(newName, context), newName);
    IcebergCatalogCalls.run("rename the view " + name, () -> addAuthor(name, context.caller()));
    IcebergCatalogCalls.run(
        "rename the view " + name,
        () -> catalogs.views(context.caller(), name).renameView(name, newName));
    progress.reportLineage(Derivation.renamed(name.toString(), newName.toString()), List.of());
    return CommandOutput.status("view " + name + " renamed to " + newName);
  }
}
