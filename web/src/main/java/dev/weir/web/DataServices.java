package dev.weir.web;

import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.console.ConsoleRepository;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.lineage.DerivationRepository;
import dev.weir.database.lineage.TableUseRepository;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.catalog.DynamicTableReader;
import dev.weir.web.catalog.TableService;
import dev.weir.web.home.UploadTargetFinder;
import dev.weir.web.lineage.LineageService;
import dev.weir.web.lineage.RemovalService;
import dev.weir.web.lineage.TableReaderService;
import dev.weir.web.lineage.TableUseCollector;

/**
 * The services that describe and change tables.
 *
 * @param readers reports which users and objects read a table
 * @param removals drops tables and columns after checking for dependents
 */
public record DataServices(
    CatalogService catalog,
    TableService tables,
    TableUseCollector uses,
    LineageService lineage,
    TableReaderService readers,
    RemovalService removals,
    UploadTargetFinder uploadTargets) {

  static DataServices create(WebNode.Ports ports, SharedServices shared) {
    QueryGateway gateway = ports.gateway();
    CatalogService catalog = shared.catalog();
    ContentRepository contents = shared.repository();
    ConsoleRepository consoles = new ConsoleRepository(ports.database());
    TableUseRepository tableUses = new TableUseRepository(ports.database());
    TableUseCollector uses = new TableUseCollector(gateway, tableUses);
    TableService tables =
        new TableService(
            catalog,
            ports.catalog(),
            new DynamicTableReader(ports.meta()),
            gateway,
            shared.content().visits(),
            shared.index(),
            ports.audit());
    return new DataServices(
        catalog,
        tables,
        uses,
        new LineageService(catalog, new DerivationRepository(ports.database()), contents, uses),
        new TableReaderService(
            catalog, tableUses, contents, consoles, gateway, uses, shared.clock()),
        new RemovalService(tables, contents, gateway),
        new UploadTargetFinder(shared.meta()));
  }
}
