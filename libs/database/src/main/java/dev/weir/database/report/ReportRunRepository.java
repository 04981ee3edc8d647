package dev.weir.database.report;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.AccessJson;
import dev.weir.database.jdbc.JdbcStatements;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Stores the recent runs of each report. Thread-safe. */
public final class ReportRunRepository {
  /** Maximum number of runs retained per report. */
  public static final int RUNS_MAX = 100;

  private static final String BY_REPORT = " WHERE tenant = ? AND slug = ?";

  private final MetadataDatabase database;

  public ReportRunRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** Lists the runs of a report, newest first. */
  public List<ReportRun> list(String tenant, String slug, int limit) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT job, state, started_at, ended_at, alerting, sent, message, message_access"
                    + " FROM report_run"
                    + BY_REPORT
                    + " ORDER BY started_at DESC, job DESC LIMIT "
                    + limit,
                row -> {
                  Integer alerting = row.getObject(5, Integer.class);
                  return new ReportRun(
                      tenant,
                      slug,
                      row.getString(1),
                      ReportRun.State.valueOf(row.getString(2)),
                      row.getLong(3),
                      row.getLong(4),
                      alerting == null ? null : alerting == 1,
                      row.getInt(6),
                      row.getString(7),
                      AccessJson.read(row.getString(8)));
                },
                tenant,
                slug));
  }

  /** Returns the time at which a run of each report last ended, by slug. */
  public Map<String, Long> listEndTimes(String tenant) {
    return database
        .transact(
            connection ->
                JdbcStatements.list(
                    connection,
                    "SELECT slug, MAX(ended_at) FROM report_run WHERE tenant = ? GROUP BY slug",
                    row -> Map.entry(row.getString(1), row.getLong(2)),
                    tenant))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Stores a run, replacing the record of an earlier attempt of the same job. */
  public void put(ReportRun run) {
    Boolean alerting = run.alerting();
    String message = JdbcStatements.replaceNul(run.message());
    database.put(
        "UPDATE report_run SET state = ?, started_at = ?, ended_at = ?, alerting = ?, sent = ?,"
            + " message = ?, message_access = ?"
            + BY_REPORT
            + " AND job = ?",
        "INSERT INTO report_run (state, started_at, ended_at, alerting, sent, message,"
            + " message_access, tenant, slug, job) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        run.state().name(),
        run.startedEpochMillis(),
        run.endedEpochMillis(),
        alerting == null ? null : Integer.valueOf(alerting ? 1 : 0),
        run.sent(),
        message.substring(0, Math.min(message.length(), ReportRun.MESSAGE_MAX)),
        AccessJson.write(run.access()),
        run.tenant(),
        run.slug(),
        run.job());
    List<ReportRun> retained = list(run.tenant(), run.slug(), RUNS_MAX);
    if (retained.size() == RUNS_MAX) {
      int unused =
          database.transact(
              connection ->
                  JdbcStatements.update(
                      connection,
                      "DELETE FROM report_run" + BY_REPORT + " AND started_at < ?",
                      run.tenant(),
                      run.slug(),
                      retained.getLast().startedEpochMillis()));
    }
  }
}
