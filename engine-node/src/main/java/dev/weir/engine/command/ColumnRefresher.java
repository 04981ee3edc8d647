package dev.weir.engine.command;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedOutsideTable;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.Connections;
import dev.weir.engine.federation.OutsideCatalog;
import dev.weir.engine.federation.OutsideCatalog.TableName;
import dev.weir.engine.federation.OutsideDatabases;
import dev.weir.engine.federation.OutsideSession;
import dev.weir.engine.federation.TableColumns;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.CatalogCalls;
import dev.weir.engine.write.Catalogs;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.iceberg.catalog.TableIdentifier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates the columns of external tables in the catalog before a statement is bound to them.
 *
 * <p>This is best effort, so that statements can be described while a database is down. The fetch
 * verifies the columns again and rejects rows with a stale schema. Thread-safe.
 */
final class ColumnRefresher {
  private static final Logger LOG = LoggerFactory.getLogger(ColumnRefresher.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** How long a slow connection is skipped, so that not every statement waits for it twice. */
  private static final Duration BACKOFF = Duration.ofSeconds(30);

  private static final int SLOW_CONNECTIONS_MAX = 1_000;

  private final Catalogs catalogs;
  private final Connections connections;
  private final OutsideDatabases databases;
  private final Cache<String, Boolean> slow =
      Caffeine.newBuilder().maximumSize(SLOW_CONNECTIONS_MAX).expireAfterWrite(BACKOFF).build();

  ColumnRefresher(Catalogs catalogs, Connections connections, OutsideDatabases databases) {
    this.catalogs = catalogs;
    this.connections = connections;
    this.databases = databases;
  }

  /** Refreshes the external tables of {@code resolution} and returns whether any was stale. */
  boolean refresh(Resolution resolution, QueryContext context) {
    Map<String, List<ResolvedOutsideTable>> byConnection =
        resolution.relations().values().stream()
            .filter(ResolvedOutsideTable.class::isInstance)
            .map(ResolvedOutsideTable.class::cast)
            .collect(Collectors.groupingBy(ResolvedOutsideTable::connection));
    Map<TableIdentifier, TableColumns> stale = new HashMap<>();
    byConnection.forEach(
        (connection, tables) -> stale.putAll(findStale(connection, tables, context)));
    // The caller may lack write access to the catalog, so write as admin. This is safe because none
    // of the written data comes from the caller.
    Caller service = new Caller(context.caller().tenant(), "admin", "Weir", List.of(), true);
    stale.forEach(
        (name, columns) -> {
          try {
            CatalogCalls.run(
                "refresh the table " + name,
                () -> ConnectionStatements.put(catalogs.views(service), name, columns));
          } catch (WeirException e) {
            // Usually a concurrent statement has just committed the same columns.
            LOG.info("connection.refresh_failed table={} code={}", name, e.code());
          }
        });
    return !stale.isEmpty();
  }

  private Map<TableIdentifier, TableColumns> findStale(
      String connection, List<ResolvedOutsideTable> tables, QueryContext context) {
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
      return Map.of(); // the fetch reports the failure
    }
  }

  private static Map<TableIdentifier, TableColumns> compare(
      ConnectionSettings settings, OutsideSession session, List<ResolvedOutsideTable> tables)
      throws SQLException {
    Map<TableIdentifier, TableColumns> stale = new HashMap<>();
    for (ResolvedOutsideTable table : tables) {
      TableName name = TableName.of(table);
      OutsideCatalog.findColumns(settings, session, name)
          .filter(current -> !current.matches(table))
          .ifPresent(
              current ->
                  stale.put(
                      TableIdentifier.of(settings.name(), name.schema(), name.table()), current));
    }
    return stale;
  }
}
