package dev.weir.engine.command;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.ConnectionCommand;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedOutsideTable;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.Connections;
import dev.weir.engine.federation.OutsideCatalog;
import dev.weir.engine.federation.OutsideCatalog.TableName;
import dev.weir.engine.federation.OutsideDatabases;
import dev.weir.engine.federation.TableColumns;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.CatalogCalls;
import dev.weir.engine.write.Catalogs;
import dev.weir.engine.write.TableAccess;
import dev.weir.sql.SqlText;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.iceberg.Schema;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.SupportsNamespaces;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.catalog.ViewCatalog;
import org.apache.iceberg.view.UpdateViewProperties;
import org.apache.iceberg.view.View;
import org.apache.iceberg.view.ViewBuilder;

/**
 * Runs the statements that manage connections. Tables of an external database are registered as
 * catalog views named {@code connection.schema.table}, so that listing, describing and granting
 * work as for any other relation; see {@link ResolvedOutsideTable}. Thread-safe.
 */
final class ConnectionStatements {
  private final Catalogs catalogs;
  private final Connections connections;
  private final OutsideDatabases databases;

  ConnectionStatements(Catalogs catalogs, Connections connections, OutsideDatabases databases) {
    this.catalogs = catalogs;
    this.connections = connections;
    this.databases = databases;
  }

  CommandResult run(ConnectionCommand command, QueryContext context, Progress progress) {
    TableAccess.requireAdmin(context.caller(), command.kind());
    return switch (command) {
      case ConnectionCommand.CreateConnection create -> create(create, context, progress);
      case ConnectionCommand.DropConnection drop -> drop(drop, context.caller());
      case ConnectionCommand.TestConnection test ->
          found(read(connections.require(test.name()), context));
      case ConnectionCommand.ShowConnections show -> list();
    };
  }

  private CommandResult create(
      ConnectionCommand.CreateConnection create, QueryContext context, Progress progress) {
    ConnectionSettings settings = ConnectionSettings.parse(create.name(), create.settings());
    Optional<ConnectionSettings> there = connections.find(create.name());
    if (there.isPresent() && !create.orReplace()) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "connection " + create.name() + " already exists",
          "Use CREATE OR REPLACE CONNECTION.");
    }
    SupportsNamespaces namespaces = catalogs.namespaces(context.caller());
    Namespace own = Namespace.of(create.name());
    if (there.isEmpty()
        && CatalogCalls.call(
            "look up the namespace " + own, () -> namespaces.namespaceExists(own))) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "the connection name " + own + " is already used by a namespace",
          "Give the connection another name (catalogName).");
    }
    boolean changed = !settings.equals(there.orElse(null));
    if (!changed) {
      // Reconcilers repeat the statement to refresh the list of tables.
      progress.unchanged();
    }
    if (changed && create.orReplace() && hasNoTables(own, context.caller())) {
      connections.put(settings);
      changed = false;
    }
    OutsideCatalog found = read(settings, context);
    if (changed) {
      connections.put(settings);
    }
    bring(own, found, context.caller());
    return found(found);
  }

  private boolean hasNoTables(Namespace own, Caller caller) {
    ensure(own, caller);
    return own(own, caller).isEmpty();
  }

  private OutsideCatalog read(ConnectionSettings settings, QueryContext context) {
    OutsideCatalog found =
        databases.call(
            settings,
            context.deadline(),
            session -> OutsideCatalog.read(settings, session),
            late -> {});
    found.requireFew(settings);
    return found;
  }

  private static CommandResult found(OutsideCatalog found) {
    return Answers.table("server", "VARCHAR", "tables", "BIGINT")
        .add(found.server(), found.tables().size())
        .result();
  }

  /**
   * Synchronizes the connection's catalog views with the tables found in the database. Writes
   * nothing if they already match.
   */
  private void bring(Namespace own, OutsideCatalog found, Caller caller) {
    ViewCatalog views = catalogs.views(caller);
    ensure(own, caller);
    Set<TableIdentifier> wanted = new HashSet<>();
    Set<Namespace> ensured = new HashSet<>();
    for (Map.Entry<TableName, TableColumns> table : found.tables().entrySet()) {
      Namespace namespace = Namespace.of(own.level(0), table.getKey().schema());
      if (ensured.add(namespace)) {
        ensure(namespace, caller);
      }
      TableIdentifier name = TableIdentifier.of(namespace, table.getKey().table());
      wanted.add(name);
      CatalogCalls.run("add the table " + name, () -> put(views, name, table.getValue()));
    }
    for (TableIdentifier gone : own(own, caller)) {
      if (!wanted.contains(gone)) {
        CatalogCalls.run("remove the table " + gone, () -> views.dropView(gone));
      }
    }
  }

  private void ensure(Namespace namespace, Caller caller) {
    SupportsNamespaces namespaces = catalogs.namespaces(caller);
    CatalogCalls.run(
        "create the namespace " + namespace,
        () -> {
          if (!namespaces.namespaceExists(namespace)) {
            namespaces.createNamespace(namespace);
          }
        });
  }

  /** Creates or replaces the view of an external table, unless it is up to date. */
  static void put(ViewCatalog views, TableIdentifier name, TableColumns columns) {
    Schema schema = columns.schema();
    boolean there = views.viewExists(name);
    if (there) {
      View view = views.loadView(name);
      List<String> obsolete = columns.obsoleteProperties(view.properties());
      if (!obsolete.isEmpty()) {
        UpdateViewProperties update = view.updateProperties();
        obsolete.forEach(update::remove);
        update.commit();
      } else if (isOutside(view)
          && view.schema().sameSchema(schema)
          && columns.hasProperties(view.properties())) {
        return;
      }
    }
    String path =
        SqlText.name(name.namespace().level(0))
            + "."
            + SqlText.name(name.namespace().level(1))
            + "."
            + SqlText.name(name.name());
    ViewBuilder builder =
        views
            .buildView(name)
            .withSchema(schema)
            .withDefaultNamespace(name.namespace())
            .withProperty(ResolvedOutsideTable.CONNECTION, name.namespace().level(0))
            .withProperties(columns.properties())
            .withQuery(
                ViewStatements.DIALECT, "SELECT * FROM " + path + " -- in a database outside");
    var unused = there ? builder.replace() : builder.create();
  }

  private static boolean isOutside(View view) {
    return view.properties().containsKey(ResolvedOutsideTable.CONNECTION);
  }

  /** Returns the external tables that a connection has registered in the catalog. */
  private Set<TableIdentifier> own(Namespace own, Caller caller) {
    ViewCatalog views = catalogs.views(caller);
    Set<TableIdentifier> all = new HashSet<>();
    CatalogCalls.run(
        "list the tables of " + own,
        () -> {
          for (Namespace schema : catalogs.namespaces(caller).listNamespaces(own)) {
            for (TableIdentifier view : views.listViews(schema)) {
              if (isOutside(views.loadView(view))) {
                all.add(view);
              }
            }
          }
        });
    return all;
  }

  private CommandResult drop(ConnectionCommand.DropConnection drop, Caller caller) {
    if (connections.find(drop.name()).isEmpty()) {
      if (drop.ifExists()) {
        return Answers.status("connection " + drop.name() + " does not exist");
      }
      throw Connections.unknown(drop.name());
    }
    Namespace own = Namespace.of(drop.name());
    SupportsNamespaces namespaces = catalogs.namespaces(caller);
    if (CatalogCalls.call("look up the namespace " + own, () -> namespaces.namespaceExists(own))) {
      ViewCatalog views = catalogs.views(caller);
      for (TableIdentifier table : own(own, caller)) {
        CatalogCalls.run("remove the table " + table, () -> views.dropView(table));
      }
      CatalogCalls.run(
          "drop the namespace " + own,
          () -> {
            namespaces.listNamespaces(own).forEach(namespaces::dropNamespace);
            namespaces.dropNamespace(own);
          });
    }
    connections.delete(drop.name());
    return Answers.status("connection " + drop.name() + " dropped");
  }

  private CommandResult list() {
    Answers.Table answer =
        Answers.table(
            "name",
            "VARCHAR",
            "type",
            "VARCHAR",
            "host",
            "VARCHAR",
            "database",
            "VARCHAR",
            "secret",
            "VARCHAR");
    connections
        .list()
        .forEach(
            each ->
                answer.add(
                    each.name(), each.type().text(), each.host(), each.database(), each.secret()));
    return answer.result();
  }
}
