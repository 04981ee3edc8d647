package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.dynamic.DynamicTableInfo;
import dev.weir.contracts.dynamic.DynamicTableStatus;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.parse.LikePattern;
import dev.weir.engine.command.ddl.DdlFormatter;
import dev.weir.engine.write.table.IntervalText;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.sql.SqlText;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.StaticTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.io.FileIO;

/** Runs SHOW DYNAMIC TABLES, and SHOW CREATE TABLE for a dynamic table. Thread-safe. */
final class DynamicTableListing {
  private final DynamicTableStore store;
  private final CatalogReader catalog;
  private final TableAccess access;
  private final FileIO io;

  DynamicTableListing(
      DynamicTableStore store, CatalogReader catalog, TableAccess access, FileIO io) {
    this.catalog = catalog;
    this.store = store;
    this.access = access;
    this.io = io;
  }

  CommandOutput list(DynamicTableCommand.Show show, Caller caller) {
    CommandOutput result = new CommandOutput();
    Predicate<String> like = show.like() == null ? name -> true : LikePattern.ofName(show.like());
    Map<String, DynamicTableDefinition> definitions =
        store.list().stream()
            .collect(Collectors.toMap(DynamicTableDefinition::id, definition -> definition));
    Set<String> uuids =
        definitions.values().stream().map(each -> each.target().uuid()).collect(Collectors.toSet());
    Map<String, DynamicTableStatus> statuses = store.listStatuses();
    Instant now = Instant.now();
    for (Relation relation : access.list(caller, null).getRelationsList()) {
      TableIdentifier name = TableAccess.identifier(relation);
      if (relation.getKind() != RelationKind.TABLE
          || !uuids.contains(relation.getUuid())
          || !like.test(name.name())
          || (show.namespace() != null
              && !name.namespace().toString().equalsIgnoreCase(show.namespace().toString()))) {
        continue;
      }
      String id = catalog.metadataOf(relation).properties().get(DynamicTableDefinition.ID_PROPERTY);
      Optional.ofNullable(definitions.get(id))
          .flatMap(
              definition ->
                  DynamicTableInfo.of(
                      relation.getName(),
                      relation.getUuid(),
                      definition,
                      statuses.getOrDefault(id, DynamicTableStatus.NONE),
                      caller,
                      now))
          .ifPresent(info -> add(result, name, info));
    }
    return result;
  }

  private static void add(CommandOutput result, TableIdentifier name, DynamicTableInfo info) {
    Long refreshed = info.lastRefreshEpochMillis();
    result.add(
        name.namespace().toString(),
        name.name(),
        info.state().name(),
        IntervalText.format(Duration.ofSeconds(info.targetLagSeconds())),
        info.lagSeconds(),
        refreshed == null ? null : Instant.ofEpochMilli(refreshed).toString(),
        Objects.toString(info.refreshMode(), null),
        info.refreshReason(),
        info.refreshMillis(),
        info.error(),
        info.cluster(),
        info.author(),
        info.query());
  }

  /** Returns the CREATE statement of a table; empty if it is not a dynamic table. */
  Optional<String> createStatement(Relation relation) {
    TableIdentifier name = TableAccess.identifier(relation);
    TableMetadata table = catalog.metadataOf(relation);
    return store.findOf(name, table).map(definition -> createStatement(name, table, definition));
  }

  private String createStatement(
      TableIdentifier name, TableMetadata table, DynamicTableDefinition definition) {
    DynamicTableDefinition.Schedule schedule = definition.schedule();
    String clauses =
        "TARGET_LAG = "
            + SqlText.string(IntervalText.format(Duration.ofMillis(schedule.targetLagMillis())))
            + (schedule.cluster() == null
                ? ""
                : " CLUSTER = " + SqlText.string(schedule.cluster()));
    Table stored = new BaseTable(new StaticTableOperations(table, io), name.toString());
    return DdlFormatter.dynamicTable(name, stored, clauses, definition.query().sql());
  }
}
