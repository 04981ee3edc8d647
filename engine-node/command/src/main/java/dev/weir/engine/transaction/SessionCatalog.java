package dev.weir.engine.transaction;

import dev.weir.contracts.meta.Scopes;
import java.util.List;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;

/** The tables of a session outside a transaction: its temporary tables and the permanent ones. */
record SessionCatalog(Catalog permanent, Catalog temporary) implements Catalog {
  private static boolean isTemporary(TableIdentifier table) {
    return Scopes.isTemporary(List.of(table.namespace().levels()));
  }

  private Catalog of(TableIdentifier table) {
    return isTemporary(table) ? temporary : permanent;
  }

  @Override
  public String name() {
    return permanent.name();
  }

  @Override
  public List<TableIdentifier> listTables(Namespace namespace) {
    return permanent.listTables(namespace);
  }

  @Override
  public boolean tableExists(TableIdentifier table) {
    return of(table).tableExists(table);
  }

  @Override
  public Table loadTable(TableIdentifier table) {
    return of(table).loadTable(table);
  }

  @Override
  public TableBuilder buildTable(TableIdentifier table, Schema schema) {
    return of(table).buildTable(table, schema);
  }

  @Override
  public boolean dropTable(TableIdentifier table, boolean purge) {
    return of(table).dropTable(table, purge);
  }

  @Override
  public void renameTable(TableIdentifier from, TableIdentifier to) {
    of(isTemporary(to) ? to : from).renameTable(from, to);
  }
}
