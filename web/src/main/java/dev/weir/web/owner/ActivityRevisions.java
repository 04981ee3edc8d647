package dev.weir.web.owner;

import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.dynamic.DynamicTableStatus;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.StreamRecordKinds;
import dev.weir.contracts.meta.v1.StoredRecord;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.owner.Ownership;
import dev.weir.contracts.query.Caller;
import dev.weir.database.notebook.NotebookRunRepository;
import dev.weir.database.report.ReportRunRepository;
import dev.weir.web.catalog.CatalogDefinitions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Summarizes the runs, refreshes and streamed rows that the status of a resource shows, so that a
 * reconciler need not poll each object for them. Callers must be administrators. Thread-safe.
 */
public record ActivityRevisions(
    MetaStreamCalls meta,
    CatalogDefinitions definitions,
    NotebookRunRepository notebookRuns,
    ReportRunRepository reportRuns,
    InstantSource clock) {
  /** The lag of a stale dynamic table grows without any event, so its revision follows the time. */
  private static final Duration LAG_INTERVAL = Duration.ofSeconds(20);

  /** Returns a revision for each object that has had activity, by folded name. */
  Map<String, String> list(Caller admin, ManagedKind kind) {
    String tenant = admin.tenant();
    return switch (kind) {
      case TABLE -> listRefreshes(admin);
      case STREAM -> listStreams(tenant);
      case NOTEBOOK -> toRevisions(notebookRuns.listEndTimes(tenant));
      case REPORT -> toRevisions(reportRuns.listEndTimes(tenant));
      case ROLE, MODEL, DASHBOARD, CONNECTION -> Map.of();
    };
  }

  private Map<String, String> listRefreshes(Caller admin) {
    Map<String, String> tables = new HashMap<>(definitions.listDynamicTables(admin));
    if (tables.isEmpty()) {
      return tables;
    }
    Map<String, String> byId = new HashMap<>();
    for (StoredRecord record : meta.listRecords(admin.tenant(), DynamicTableDefinition.KIND)) {
      byId.put(record.getName(), ":" + record.getVersion());
    }
    for (StoredRecord record : meta.listRecords(admin.tenant(), DynamicTableStatus.KIND)) {
      DynamicTableStatus status =
          InternalJson.read(JsonMappers.LENIENT, record.getJson(), DynamicTableStatus.class);
      long period =
          status.staleSinceMillis() == null ? 0 : clock.millis() / LAG_INTERVAL.toMillis();
      byId.merge(record.getName(), ":" + record.getVersion() + ":" + period, String::concat);
    }
    tables.replaceAll((table, id) -> byId.getOrDefault(id, ""));
    return tables;
  }

  private Map<String, String> listStreams(String tenant) {
    Map<String, String> revisions = new HashMap<>();
    for (String kind : List.of(StreamRecordKinds.DEFINITION, StreamRecordKinds.STATE)) {
      for (StoredRecord record : meta.listRecords(tenant, kind)) {
        revisions.merge(
            Ownership.fold(record.getName()), ":" + record.getVersion(), String::concat);
      }
    }
    return revisions;
  }

  private static Map<String, String> toRevisions(Map<String, Long> endTimes) {
    Map<String, String> revisions = new HashMap<>();
    endTimes.forEach(
        (slug, time) -> revisions.merge(Ownership.fold(slug), ":" + time, String::concat));
    return revisions;
  }
}
