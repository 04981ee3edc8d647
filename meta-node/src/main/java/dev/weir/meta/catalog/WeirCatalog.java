package dev.weir.meta.catalog;

import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.RelationRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.SupportsNamespaces;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.exceptions.NoSuchViewException;
import org.apache.iceberg.metrics.MetricsReporter;
import org.apache.iceberg.view.BaseMetastoreViewCatalog;
import org.apache.iceberg.view.ViewOperations;
import org.jspecify.annotations.Nullable;

/**
 * Implements Iceberg's catalog interfaces for one tenant's tables, views and namespaces. It
 * performs no authorization; callers must check privileges first. Each change is one log entry.
 *
 * <p>Cheap to create. Thread-safe, except that a catalog bound to a request ID is for one thread.
 */
public final class WeirCatalog extends BaseMetastoreViewCatalog implements SupportsNamespaces {
  private final CatalogContext context;
  private final CatalogListing listing;
  private final NamespaceStore namespaces;

  public WeirCatalog(CatalogContext context) {
    this.context = context;
    this.listing = new CatalogListing(context);
    this.namespaces = new NamespaceStore(context);
  }

  @Override
  public String name() {
    return context.tenant();
  }

  @Override
  protected TableOperations newTableOps(TableIdentifier identifier) {
    return new WeirTableOperations(context, identifier);
  }

  @Override
  protected ViewOperations newViewOps(TableIdentifier identifier) {
    return new WeirViewOperations(context, identifier);
  }

  @Override
  protected boolean isValidIdentifier(TableIdentifier identifier) {
    return identifier.hasNamespace();
  }

  @Override
  protected String defaultWarehouseLocation(TableIdentifier identifier) {
    return context.newLocation(identifier);
  }

  /** Discards scan reports, because scans are measured on the engine nodes that run them. */
  @Override
  protected MetricsReporter metricsReporter() {
    return report -> {};
  }

  @Override
  public boolean tableExists(TableIdentifier identifier) {
    Versioned<RelationRecord> found = find(identifier);
    return found != null && !found.value().getView();
  }

  @Override
  public boolean viewExists(TableIdentifier identifier) {
    Versioned<RelationRecord> found = find(identifier);
    return found != null && found.value().getView();
  }

  private @Nullable Versioned<RelationRecord> find(TableIdentifier identifier) {
    return context.read(view -> CatalogRecords.relation(view, context.tenant(), identifier));
  }

  @Override
  public List<TableIdentifier> listTables(Namespace namespace) {
    return listing.all(namespace, false);
  }

  @Override
  public List<TableIdentifier> listViews(Namespace namespace) {
    return listing.all(namespace, true);
  }

  @Override
  public boolean dropTable(TableIdentifier identifier, boolean purge) {
    Versioned<RelationRecord> found = find(identifier);
    if (found == null || found.value().getView()) {
      return false;
    }
    drop(identifier, found, purge);
    if (purge) {
      context.purges().tableDropped();
    }
    return true;
  }

  @Override
  public boolean dropView(TableIdentifier identifier) {
    Versioned<RelationRecord> found = find(identifier);
    if (found == null || !found.value().getView()) {
      return false;
    }
    drop(identifier, found, false);
    return true;
  }

  private void drop(TableIdentifier identifier, Versioned<RelationRecord> found, boolean purge) {
    byte[] key = CatalogKeys.relation(context.tenant(), identifier);
    ConditionalWrite write =
        context
            .write()
            .changesCatalog()
            .requireUnchanged(
                key,
                found.changedAt(),
                () ->
                    new CommitFailedException(
                        "Cannot drop: %s was changed concurrently", identifier))
            .delete(key);
    BoundGrants.drop(write, context, BoundGrants.levels(identifier));
    if (found.value().getView()) {
      // The client may have registered the view in another catalog.
      DroppedViews.cancelPurge(write, context, found.value().getUuid());
    }
    context.commit(
        purge
            ? write.put(StateKeys.purge(found.value().getMetadataLocation()), found.value())
            : write);
  }

  @Override
  public void renameTable(TableIdentifier from, TableIdentifier to) {
    Versioned<RelationRecord> found = find(from);
    if (found == null || found.value().getView()) {
      throw new NoSuchTableException("Table does not exist: %s", from);
    }
    rename(from, found, to);
  }

  @Override
  public void renameView(TableIdentifier from, TableIdentifier to) {
    Versioned<RelationRecord> found = find(from);
    if (found == null || !found.value().getView()) {
      throw new NoSuchViewException("View does not exist: %s", from);
    }
    rename(from, found, to);
  }

  private void rename(TableIdentifier from, Versioned<RelationRecord> found, TableIdentifier to) {
    if (from.equals(to)) {
      return;
    }
    byte[] source = CatalogKeys.relation(context.tenant(), from);
    byte[] target = CatalogKeys.relation(context.tenant(), to);
    context.commit(
        BoundGrants.rename(context.write(), context, from, to)
            .changesCatalog()
            .requirePresent(
                CatalogKeys.namespace(context.tenant(), to.namespace()),
                () -> new NoSuchNamespaceException("Namespace does not exist: %s", to.namespace()))
            .requireAbsent(target, () -> NameConflicts.onRename(context, from, to))
            .requireUnchanged(
                source,
                found.changedAt(),
                () -> new CommitFailedException("Cannot rename: %s was changed concurrently", from))
            .put(
                target,
                new CatalogPolicies(context)
                    .withFormerNames(
                        found.value(), BoundGrants.levels(from), BoundGrants.levels(to)))
            .delete(source));
  }

  /**
   * Registers a table for an existing metadata file.
   *
   * @param overwrite whether to replace an existing table of that name; its files are not deleted
   */
  @Override
  public Table registerTable(TableIdentifier name, String metadataLocation, boolean overwrite) {
    if (!overwrite) {
      return registerTable(name, metadataLocation);
    }
    Versioned<RelationRecord> found = find(name);
    if (found != null && found.value().getView()) {
      throw new AlreadyExistsException("View with same name already exists: %s", name);
    }
    TableMetadata metadata = context.metadata().load(metadataLocation);
    LocationRule.check(context.root(), metadata);
    ConditionalWrite write = context.write().changesCatalog();
    RelationPointer.move(
        write, context, name, found, RelationPointer.to(metadata, metadataLocation));
    context.commit(write);
    return new BaseTable(newTableOps(name), fullTableName(name(), name));
  }

  @Override
  public void createNamespace(Namespace namespace, Map<String, String> properties) {
    namespaces.create(namespace, properties);
  }

  @Override
  public List<Namespace> listNamespaces(Namespace parent) {
    return listing.namespacesIn(parent);
  }

  /**
   * Returns the namespace's properties, including a default {@code location}. Trino needs this
   * property. Without it, Trino has the catalog create a table first, and then fails because the
   * table's directory is not empty.
   */
  @Override
  public Map<String, String> loadNamespaceMetadata(Namespace namespace) {
    Map<String, String> properties = new HashMap<>(namespaces.load(namespace));
    properties.putIfAbsent("location", context.folderOf(namespace));
    return properties;
  }

  @Override
  public boolean dropNamespace(Namespace namespace) {
    return namespaces.drop(namespace);
  }

  @Override
  public boolean setProperties(Namespace namespace, Map<String, String> properties) {
    namespaces.update(namespace, properties, Set.of());
    return true;
  }

  @Override
  public boolean removeProperties(Namespace namespace, Set<String> properties) {
    namespaces.update(namespace, Map.of(), properties);
    return true;
  }
}
