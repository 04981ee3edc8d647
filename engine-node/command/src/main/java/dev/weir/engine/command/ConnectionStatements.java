package dev.weir.engine.command;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.ConnectionCommand;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.command.ddl.ViewStatements;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.ExternalCatalog;
import dev.weir.engine.federation.ExternalCatalog.TableName;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.federation.ExternalTableColumns;
import dev.weir.engine.federation.source.ForeignSources;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.TableAccess;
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
 * work as for any other relation; see {@link ResolvedExternalTable}. Thread-safe.
 */
final class ConnectionStatements {
  private final CatalogProvider catalogs;
  private final ConnectionStore connections;
  private final ExternalDatabases databases;
  private final ConnectionDefinitions definitions;

  ConnectionStatements(
      CatalogProvider catalogs, ConnectionStore connections, ExternalDatabases databases) {
    this.catalogs = catalogs;
    this.connections = connections;
    this.databases = databases;
    this.definitions = new ConnectionDefinitions(connections, databases.cipher());
  }

  CommandOutput run(ConnectionCommand command, QueryContext context, Progress progress) {
    TableAccess.requireAdmin(context.caller(), command.kind());
    return switch (command) {
      case ConnectionCommand.CreateConnection create -> create(create, context, progress);
      case ConnectionCommand.DropConnection drop -> drop(drop, context.caller());
      case ConnectionCommand.TestConnection test -> test(test, context);
      case ConnectionCommand.ShowConnections show -> list();
    };
  }

  private CommandOutput create(
      ConnectionCommand.CreateConnection create, QueryContext context, Progress progress) {
    ConnectionSettings settings =
        definitions.build(create.name(), create.settings(), create.credentials(), context);
    Optional<ConnectionSettings> existing = connections.find(create.name());
    if (existing.isPresent() && !create.orReplace()) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "connection " + create.name() + " already exists",
          "Use CREATE OR REPLACE CONNECTION.");
    }
    SupportsNamespaces namespaces = catalogs.namespaces(context.caller());
    Namespace root = Namespace.of(create.name());
    if (existing.isEmpty()
        && IcebergCatalogCalls.call(
            "look up the namespace " + root, () -> namespaces.namespaceExists(root))) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "the connection name " + root + " is already used by a namespace",
          "Give the connection another name (catalogName).");
    }
    boolean changed = !settings.equals(existing.orElse(null));
    if (!changed) {
      // The settings are unchanged. This is normal: reconcilers repeat CREATE OR REPLACE CONNECTION
      // to refresh the list of tables.
      progress.unchanged();
    }
    if (changed
        && create.orReplace()
        && settings.credentials() == null
        && hasNoTables(root, context.caller())) {
      connections.put(settings);
      changed = false;
    }
    ExternalCatalog found = readCatalog(settings, context);
    if (changed) {
      connections.put(settings);
    }
    syncTables(root, found, context.caller());
    return summarize(found);
  }

  private CommandOutput test(ConnectionCommand.TestConnection test, QueryContext context) {
    if (test.settings() != null) {
      return summarize(
          readCatalog(
              definitions.build(test.name(), test.settings(), test.credentials(), context),
              context));
    }
    ConnectionSettings stored = connections.require(test.name());
    ExternalCatalog found = readCatalog(stored, context);
    // The connection may have been changed or dropped while its database was read.
    if (connections.find(test.name()).equals(Optional.of(stored))) {
      syncTables(Namespace.of(test.name()), found, context.caller());
    }
    return summarize(found);
  }

  private boolean hasNoTables(Namespace root, Caller caller) {
    ensureNamespace(root, caller);
    return listRegisteredTables(root, caller).isEmpty();
  }

  private ExternalCatalog readCatalog(ConnectionSettings settings, QueryContext context) {
    ExternalCatalog found =
        !settings.type().isDatabase()
            ? ForeignSources.readCatalog(settings, databases, connections.objectStore())
            : databases.call(
                settings,
                context.deadline(),
                session -> ExternalCatalog.read(settings, session),
                late -> {});
    found.checkTableLimit(settings);
    return found;
  }

  private static CommandOutput summarize(ExternalCatalog found) {
    return new CommandOutput().add(found.server(), found.tables().size());
  }

  /**
   * Synchronizes the connection's catalog views with the tables found in the database. Writes
   * nothing if they already match.
   */
  private void syncTables(Namespace root, ExternalCatalog found, Caller caller) {
    ViewCatalog views = catalogs.views(caller);
    ensureNamespace(root, caller);
    Set<TableIdentifier> expected = new HashSet<>();
    Set<Namespace> ensured = new HashSet<>();
    for (Map.Entry<TableName, ExternalTableColumns> table : found.tables().entrySet()) {
      Namespace namespace = Namespace.of(root.level(0), table.getKey().schema());
      if (ensured.add(namespace)) {
        ensureNamespace(namespace, caller);
      }
      TableIdentifier name = TableIdentifier.of(namespace, table.getKey().table());
      expected.add(name);
      IcebergCatalogCalls.run("add the table " + name, () -> put(views, name, table.getValue()));
    }
    for (TableIdentifier registered : listRegisteredTables(root, caller)) {
      if (!expected.contains(registered)) {
        IcebergCatalogCalls.run("remove the table " + registered, () -> views.dropView(registered));
      }
    }
  }

  private void ensureNamespace(Namespace namespace, Caller caller) {
    SupportsNamespaces namespaces = catalogs.namespaces(caller);
    IcebergCatalogCalls.run(
        "create the namespace " + namespace,
        () -> {
          if (!namespaces.namespaceExists(namespace)) {
            namespaces.createNamespace(namespace);
          }
        });
  }

  /**
   * Creates or replaces the catalog view that represents an external table, unless the view is up
   * to date.
   */
  static void put(ViewCatalog views, TableIdentifier name, ExternalTableColumns columns) {
    Schema schema = columns.schema();
    boolean existing = views.viewExists(name);
    if (existing) {
      View view = views.loadView(name);
      List<String> obsolete = columns.obsoleteProperties(view.properties());
      if (!obsolete.isEmpty()) {
        UpdateViewProperties update = view.updateProperties();
        obsolete.forEach(update::remove);
        update.commit();
      } else if (isExternal(view)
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
            .withProperty(ResolvedExternalTable.CONNECTION, name.namespace().level(0))
            .withProperties(columns.properties())
            .withQuery(
                ViewStatements.DIALECT, "SELECT * FROM " + path + " -- in a database outside");
    var unused = existing ? builder.replace() : builder.create();
  }

  private static boolean isExternal(View view) {
    return view.properties().containsKey(ResolvedExternalTable.CONNECTION);
  }

  /** Returns the external tables that a connection has registered in the catalog. */
  private Set<TableIdentifier> listRegisteredTables(Namespace root, Caller caller) {
    ViewCatalog views = catalogs.views(caller);
    Set<TableIdentifier> all = new HashSet<>();
    IcebergCatalogCalls.run(
        "list the tables of " + root,
        () -> {
          for (Namespace schema : catalogs.namespaces(caller).listNamespaces(root)) {
            for (TableIdentifier view : views.listViews(schema)) {
              if (isExternal(views.loadView(view))) {
                all.add(view);
              }
            }
          }
        });
    return all;
  }

  private CommandOutput drop(ConnectionCommand.DropConnection drop, Caller caller) {
    if (connections.find(drop.name()).isEmpty()) {
      if (drop.ifExists()) {
        return CommandOutput.status("connection " + drop.name() + " does not exist");
      }
      throw ConnectionStore.notFound(drop.name());
    }
    Namespace root = Namespace.of(drop.name());
    SupportsNamespaces namespaces = catalogs.namespaces(caller);
    if (IcebergCatalogCalls.call(
        "look up the namespace " + root, () -> namespaces.namespaceExists(root))) {
      ViewCatalog views = catalogs.views(caller);
      for (TableIdentifier table : listRegisteredTables(root, caller)) {
        IcebergCatalogCalls.run("remove the table " + table, () -> views.dropView(table));
      }
      IcebergCatalogCalls.run(
          "drop the namespace " + root,
          () -> {
            namespaces.listNamespaces(root).forEach(namespaces::dropNamespace);
            namespaces.dropNamespace(root);
          });
    }
    connections.delete(drop.name());
    return CommandOutput.status("connection " + drop.name() + " dropped");
  }

  private CommandOutput list() {
    CommandOutput result = new CommandOutput();
    connections
        .list()
        .forEach(
            each ->
                result.add(
                    each.name(),
                    each.type().text(),
                    each.serverHost(),
                    each.database(),
                    each.secret(),
                    each.credentials() != null,
                    each.withCredentials(null).toJson()));
    return result;
  }
}
