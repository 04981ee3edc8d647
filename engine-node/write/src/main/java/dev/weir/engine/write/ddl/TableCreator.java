package dev.weir.engine.write.ddl;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.analyzer.metadata.ColumnTypeHistory;
import dev.weir.engine.analyzer.metadata.StoredConstraints;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.commit.RowState;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableDefinition;
import dev.weir.engine.write.table.TableOptions;
import dev.weir.engine.write.table.WriteStep;
import dev.weir.storage.iceberg.CommitBase;
import dev.weir.storage.iceberg.StreamOptions;
import dev.weir.storage.iceberg.StreamStateFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.BaseTransaction;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdateProperties;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.SupportsNamespaces;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.NoSuchTableException;

/** Creates tables, either empty or atomically together with their first rows. */
public final class TableCreator {
  private static final Namespace DEFAULT_NAMESPACE = Namespace.of("default");

  private final CatalogProvider catalogs;
  private final TableAccess access;

  public TableCreator(CatalogProvider catalogs, TableAccess access) {
    this.catalogs = catalogs;
    this.access = access;
  }

  /** Creates an empty table. */
  public void create(TableIdentifier name, TableDefinition definition, QueryContext context) {
    IcebergCatalogCalls.run(
        "create the table " + name,
        () -> forCreation(builder(name, definition, context), definition).create());
  }

  /** Loads a table that is about to be replaced. Its files may be damaged, so none is read. */
  public Table loadReplaced(TableIdentifier name, QueryContext context) {
    return IcebergCatalogCalls.call(
        "replace the table " + name,
        () -> {
          try {
            return catalogs.tables(context.caller()).loadTable(name);
          } catch (NoSuchTableException dropped) {
            throw TableReplacement.dropped(name, dropped);
          }
        });
  }

  /**
   * Starts a transaction that replaces exactly the present version of a table.
   *
   * @param rebuild whether the new rows derive from the old rows, whose state therefore remains
   */
  Transaction beginPinnedReplace(
      TableIdentifier name, TableDefinition definition, boolean rebuild, QueryContext context) {
    Transaction replace =
        VerifiedCommits.ofReplace(
            builder(name, definition, context).replaceTransaction(), true, context);
    replaceProperties(replace, definition, rebuild);
    // The REST protocol has no other requirement for a replacement.
    replace
        .updateProperties()
        .set(CommitBase.PROPERTY, CommitBase.of(((BaseTransaction) replace).startMetadata()))
        .commit();
    return replace;
  }

  /** Starts a transaction that creates the table when it is committed. */
  public Transaction begin(TableIdentifier name, TableDefinition definition, QueryContext context) {
    return IcebergCatalogCalls.call(
        "create the table " + name,
        () ->
            VerifiedCommits.ofCreate(
                forCreation(builder(name, definition, context), definition).createTransaction(),
                context));
  }

  /**
   * Starts a transaction that replaces the table of this name, or creates it if it does not exist.
   */
  public Transaction beginReplace(
      TableIdentifier name, TableDefinition definition, QueryContext context) {
    return IcebergCatalogCalls.call(
        "replace the table " + name,
        () -> {
          Catalog.TableBuilder builder = builder(name, definition, context);
          try {
            Transaction replace =
                VerifiedCommits.ofReplace(builder.replaceTransaction(), false, context);
            replaceProperties(replace, definition, false);
            return replace;
          } catch (NoSuchTableException absent) {
            return VerifiedCommits.ofCreate(
                forCreation(builder, definition).createTransaction(), context);
          }
        });
  }

  // A replaced table keeps its properties and the field IDs of columns that keep their names.
  private static void replaceProperties(
      Transaction replace, TableDefinition definition, boolean rebuild) {
    if (!rebuild) {
      RowState.clear(replace);
    }
    ColumnTypeHistory.replace(
        replace, ((BaseTransaction) replace).startMetadata(), definition.types());
    Table table = replace.table();
    Map<String, String> defaults = fieldProperties(table.schema(), definition);
    List<String> stale =
        table.properties().keySet().stream()
            .filter(
                name ->
                    name.startsWith(ColumnDefaults.PREFIX)
                        || StoredConstraints.PROPERTIES.contains(name)
                        || definition.resets().contains(name)
                        || (name.equals(StreamOptions.VERSION_COLUMN) && !hasVersionColumn(table))
                        || (name.equals(StreamStateFiles.PROPERTY) && !rebuild))
            .filter(
                name -> !defaults.containsKey(name) && !definition.properties().containsKey(name))
            .toList();
    if (!stale.isEmpty() || !defaults.isEmpty()) {
      UpdateProperties update = replace.updateProperties();
      stale.forEach(update::remove);
      defaults.forEach(update::set);
      update.commit();
    }
  }

  private static boolean hasVersionColumn(Table table) {
    try {
      return StreamOptions.versionColumn(table.schema(), table.properties()).isPresent();
    } catch (WeirException unusable) {
      return false;
    }
  }

  /** Returns the properties that contain field IDs. */
  private static Map<String, String> fieldProperties(Schema schema, TableDefinition definition) {
    Map<String, String> properties =
        new HashMap<>(StoredConstraints.toProperties(schema, definition.constraints()));
    definition
        .defaults()
        .forEach(
            (column, sql) ->
                properties.put(ColumnDefaults.property(schema.asStruct().field(column)), sql));
    return properties;
  }

  /** Runs the step that commits {@code creation}, translating catalog failures. */
  public <T> T finish(Transaction creation, WriteStep<T> step) throws InterruptedException {
    try {
      return step.run();
    } catch (RuntimeException failure) {
      throw CommitFailures.of(failure, "create the table " + creation.table().name());
    }
  }

  private Catalog.TableBuilder builder(
      TableIdentifier name, TableDefinition definition, QueryContext context) {
    access.requireCreate(name.namespace(), context);
    if (name.namespace().equals(DEFAULT_NAMESPACE)) {
      ensureDefaultNamespace(context);
    }
    return catalogs
        .tables(context.caller())
        .buildTable(name, definition.schema())
        .withPartitionSpec(definition.partitioning())
        .withSortOrder(definition.sortOrder())
        .withProperties(definition.properties())
        // The catalog numbers the columns of a new table in order, as the definition does.
        .withProperties(fieldProperties(definition.schema(), definition));
  }

  private static Catalog.TableBuilder forCreation(
      Catalog.TableBuilder builder, TableDefinition definition) {
    return builder
        .withProperties(TableOptions.withCreationDefaults(definition.properties()))
        .withProperties(definition.types().properties());
  }

  // The default namespace is the only one that is created implicitly.
  private void ensureDefaultNamespace(QueryContext context) {
    SupportsNamespaces namespaces = catalogs.namespaces(context.caller());
    if (!namespaces.namespaceExists(DEFAULT_NAMESPACE)) {
      try {
        namespaces.createNamespace(DEFAULT_NAMESPACE);
      } catch (AlreadyExistsException expected) {
        // Created concurrently by another statement.
        return;
      }
    }
  }
}
