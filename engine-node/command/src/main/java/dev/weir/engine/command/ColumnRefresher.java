package dev.weir.engine.command;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.ExternalCatalog;
import dev.weir.engine.federation.ExternalCatalog.TableName;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.federation.ExternalSession;
import dev.weir.engine.federation.ExternalTableColumns;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates the columns of external tables in the catalog before a statement is bound to those
 * tables.
 *
 * <p>Failures are ignored, so that a statement can be described while the external database is
 * down. This is safe because the columns are checked again when rows are fetched, and rows with a
 * stale schema are rejected. Thread-safe.
 */
final class ColumnRefresher {
  private static final Logger LOG = LoggerFactory.getLogger(ColumnRefresher.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * How long column refreshes are skipped for a slow external database. Otherwise every statement
   * would wait for that database twice: for the columns and then for the rows.
   */
  private static final Duration BACKOFF = Duration.ofSeconds(30);

  private static final int SLOW_CONNECTIONS_MAX = 1_000;

  private final CatalogProvider catalogs;
  private final ConnectionStore connections;
  private final ExternalDatabases databases;
  private final Cache<String, Boolean> slow =
      Caffeine.newBuilder().maximumSize(SLOW_CONNECTIONS_MAX).expireAfterWrite(BACKOFF).build();

  ColumnRefresher(
      CatalogProvider catalogs, ConnectionStore connections, ExternalDatabases databases) {
    this.catalogs = catalogs;
    this.connections = connections;
    this.databases = databases;
  }

  /** Refreshes the external tables of {@code resolution} and returns whether any was stale. */
  boolean refresh(Resolution resolution, QueryContext context) {
    Map<String, List<ResolvedExternalTable>> byConnection =
        resolution.relations().values().stream()
            .filter(ResolvedExternalTable.class::isInstance)
            .map(ResolvedExternalTable.class::cast)
            .collect(Collectors.groupingBy(ResolvedExternalTable::connection));
    Map<TableIdentifier, ExternalTableColumns> stale = new HashMap<>();
    byConnection.forEach(
        (connection, tables) -> stale.putAll(findStale(connection, tables, context)));
    for (ResolvedTable table : resolution.staleForeignTables()) {
      stale.put(
          TableIdentifier.of(
              Namespace.of(table.name().namespace().split("\\.", 2)), table.name().name()),
          new ExternalTableColumns(table.metadata().schema(), table.foreign().entryProperties()));
    }
    // The caller may lack write access to the catalog, so write as admin. This is safe because none
    // of the written data comes from the caller.
    Caller service = Caller.service(context.caller().tenant());
    stale.forEach(
        (name, columns) -> {
          try {
            IcebergCatalogCalls.run(
                "refresh the table " + name,
                () -> ConnectionStatements.put(catalogs.views(service), name, columns));
          } catch (WeirException e) {
            // Usually a concurrent statement has just committed the same columns.
            LOG.info(
                "cannot update the columns of an external table in the catalog: table={} "
                    + "code={}",
                name,
                e.code());
          }
        });
    return !stale.isEmpty();
  }

  private Map<TableIdentifier, ExternalTableColumns> findStale(
      String connection, List<ResolvedExternalTable> tables, QueryContext context) {
    if (slow.getIfPresent(connection) != null) {
      return Map.of();
    }
    Instant timeout = Instant.now().plus(TIMEOUT);
    try {
      ConnectionSettings settings = connections.require(connection);
      return databases.call(
          settings,
          timeout.isBefore(context.deadline()) ? timeout : context.deadline(),
          session -> compare(settings, session, tables),
          late -> {});
    } catch (WeirException e) {
      if (e.code() == ErrorCode.CANCELLED) {
        throw e;
      }
      if (Instant.now().plus(TIMEOUT.dividedBy(2)).isAfter(timeout)) {
        slow.put(connection, true);
      }
      return Map.of(); // reported later, when the table's rows are fetched
    }
  }

  private static Map<TableIdentifier, ExternalTableColumns> compare(
      ConnectionSettings settings, ExternalSession session, List<ResolvedExternalTable> tables)
      throws SQLException {
    Map<TableIdentifier, ExternalTableColumns> stale = new HashMap<>();
    for (ResolvedExternalTable table : tables) {
      TableName name = TableName.of(table);
      ExternalCatalog.findColumns(settings, session, name)
          .filter(current -> !current.matches(table))
          .ifPresent(
              current ->
                  stale.put(
                      TableIdentifier.of(settings.name(), name.schema(), name.table()), current));
    }
    return stale;
  }
}
