package dev.weir.web.owner;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.dynamic.DynamicTableStatus;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.StreamRecordKinds;
import dev.weir.contracts.meta.v1.StoredRecord;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.owner.Ownership;
import dev.weir.database.activity.BillReader;
import dev.weir.database.notebook.NotebookRunRepository;
import dev.weir.database.report.ReportRunRepository;
import dev.weir.web.catalog.CatalogDefinitions;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Summarizes the runs, refreshes and streamed rows that the status of a resource shows, so that a
 * reconciler need not poll each object for them. Callers must be administrators. Thread-safe.
 */
public record ActivityRevisions(
    MetaStreamCalls meta,
    CatalogDefinitions definitions,
    NotebookRunRepository notebookRuns,
    ReportRunRepository reportRuns,
    BillReader bill,
    InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(ActivityRevisions.class);

  /**
   * The lag of a stale dynamic table or Stream changes its revision when it has grown by this much.
   */
  private static final double LAG_STEP_SECONDS = 20;

  /** A longer lag changes the revision when it has grown by this fraction. */
  private static final double LAG_GROWTH = 0.1;

  /** Returns a revision for each object that has had activity, by folded name. */
  Map<String, String> list(Caller admin, ManagedKind kind) {
    String tenant = admin.tenant();
    return switch (kind) {
      case TABLE -> listRefreshes(admin);
      case STREAM -> listStreams(tenant);
      case NOTEBOOK -> toRevisions(notebookRuns.listEndTimes(tenant));
      case REPORT -> toRevisions(reportRuns.listEndTimes(tenant));
      case ROLE -> listBudgets(admin);
      case USER, MODEL, DASHBOARD, CONNECTION -> Map.of();
    };
  }

  private Map<String, String> listBudgets(Caller admin) {
    Map<String, String> revisions = new HashMap<>();
    try {
      bill.listBudgets(admin)
          .forEach(
              budget ->
                  revisions.put(
                      Ownership.fold(budget.role()), ":" + budget.month() + budget.state()));
    } catch (WeirException e) {
      // Manual changes to a role must also be reverted while the metadata DB is unavailable.
      LOG.debug("cannot evaluate the budgets", e);
    }
    return revisions;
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
      byId.merge(
          record.getName(),
          ":" + record.getVersion() + ":" + countLagSteps(record),
          String::concat);
    }
    tables.replaceAll((table, id) -> byId.getOrDefault(id, ""));
    return tables;
  }

  /** A lag grows without any event, so the revision must follow the time. */
  private long countLagSteps(StoredRecord status) {
    try {
      double seconds =
          JsonMappers.LENIENT
              .readValue(status.getJson(), DynamicTableStatus.class)
              .lagSeconds(clock.millis());
      return toSteps(seconds);
    } catch (JsonProcessingException e) {
      // One unreadable record must not hide the changes to the other tables.
      LOG.debug("cannot read the status of a dynamic table: id={}", status.getName(), e);
      return 0;
    }
  }

  private static long toSteps(double seconds) {
    double linear = Math.min(seconds, LAG_STEP_SECONDS / LAG_GROWTH);
    double geometric = seconds > linear ? Math.log(seconds / linear) / Math.log1p(LAG_GROWTH) : 0;
    return (long) (linear / LAG_STEP_SECONDS + geometric);
  }

  private long countStreamLagSteps(StoredRecord record) {
    try {
      JsonNode state = JsonMappers.LENIENT.readTree(record.getJson());
      long now = clock.millis();
      return state.path("phase").asText().equals("Suspended")
          ? 0
          : toSteps((now - state.path(StreamRecordKinds.STALE_SINCE).asLong(now)) / 1e3);
    } catch (JsonProcessingException e) {
      LOG.debug("cannot read a record of a stream: stream={}", record.getName(), e);
      return 0;
    }
  }

  private Map<String, String> listStreams(String tenant) {
    Map<String, String> revisions = new HashMap<>();
    for (String kind : List.of(StreamRecordKinds.DEFINITION, StreamRecordKinds.STATE)) {
      for (StoredRecord record : meta.listRecords(tenant, kind)) {
        revisions.merge(
            Ownership.fold(record.getName()),
            ":" + record.getVersion() + ":" + countStreamLagSteps(record),
            String::concat);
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
