package dev.weir.database.notebook;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.AccessJson;
import dev.weir.database.jdbc.JdbcStatements;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Stores each notebook's latest automatic run, and the outcomes of earlier runs. Thread-safe. */
public final class NotebookRunRepository {
  /** Maximum number of outcomes retained per notebook. */
  private static final int OUTCOMES_MAX = 50;

  private static final String HISTORY_KEY = " WHERE tenant = ? AND kind = 'notebook' AND slug = ?";
  private static final String BY_KEY = " WHERE tenant = ? AND slug = ?";

  private final MetadataDatabase database;

  public NotebookRunRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** Returns the latest run, including its results. */
  public Optional<NotebookRun> find(String tenant, String slug) {
    return find("document", tenant, slug);
  }

  /** Returns the latest run with an empty results document. */
  public Optional<NotebookRun> findWithoutResults(String tenant, String slug) {
    return find("''", tenant, slug);
  }

  private Optional<NotebookRun> find(String document, String tenant, String slug) {
    return database.transact(
        connection ->
            JdbcStatements.find(
                connection,
                "SELECT job, owner, state, started_at, ended_at, failure, failure_access, "
                    + document
                    + " FROM notebook_run"
                    + BY_KEY,
                row ->
                    new NotebookRun(
                        tenant,
                        slug,
                        row.getString(1),
                        row.getString(2),
                        row.getString(3).equals("SUCCEEDED"),
                        row.getLong(4),
                        row.getLong(5),
                        row.getString(6),
                        AccessJson.read(row.getString(7)),
                        row.getString(8)),
                tenant,
                slug));
  }

  /** Returns the end time of each notebook's latest run, by slug, if that run failed. */
  public Map<String, Long> listFailureTimes(String tenant) {
    return listEndTimes(tenant, " AND state = 'FAILED'");
  }

  /** Returns the end time of each notebook's latest run, by slug. */
  public Map<String, Long> listEndTimes(String tenant) {
    return listEndTimes(tenant, "");
  }

  private Map<String, Long> listEndTimes(String tenant, String condition) {
    return database
        .transact(
            connection ->
                JdbcStatements.list(
                    connection,
                    "SELECT slug, ended_at FROM notebook_run WHERE tenant = ?" + condition,
                    row -> Map.entry(row.getString(1), row.getLong(2)),
                    tenant))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Lists the outcomes of the recent runs, newest first. */
  public List<NotebookRunOutcome> listOutcomes(String tenant, String slug) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT job, started_at, ended_at, failure, failure_access"
                    + " FROM notebook_run_history"
                    + HISTORY_KEY
                    + " ORDER BY started_at DESC, job DESC LIMIT "
                    + OUTCOMES_MAX,
                row ->
                    new NotebookRunOutcome(
                        row.getString(1),
                        row.getLong(2),
                        row.getLong(3),
                        row.getString(4),
                        AccessJson.read(row.getString(5))),
                tenant,
                slug));
  }

  /** Stores a run, replacing the previous one, and adds its outcome to the history. */
  public void put(NotebookRun run) {
    String failure = run.failure() == null ? null : shorten(run.failure());
    database.put(
        "UPDATE notebook_run SET job = ?, owner = ?, state = ?, started_at = ?, ended_at = ?,"
            + " failure = ?, failure_access = ?, document = ?"
            + BY_KEY,
        "INSERT INTO notebook_run (job, owner, state, started_at, ended_at, failure,"
            + " failure_access, document, tenant, slug) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        run.job(),
        run.owner(),
        run.succeeded() ? "SUCCEEDED" : "FAILED",
        run.startedEpochMillis(),
        run.endedEpochMillis(),
        failure,
        AccessJson.write(run.failureAccess()),
        run.document(),
        run.tenant(),
        run.slug());
    addOutcome(run, failure);
  }

  private static String shorten(String failure) {
    return JdbcStatements.replaceNul(
        failure.substring(0, Math.min(failure.length(), NotebookRun.FAILURE_MAX)));
  }

  private void addOutcome(NotebookRun run, @Nullable String failure) {
    List<NotebookRunOutcome> earlier = listOutcomes(run.tenant(), run.slug());
    long evictedUpTo =
        earlier.size() < OUTCOMES_MAX ? Long.MIN_VALUE : earlier.getLast().startedEpochMillis();
    int unused =
        database.transact(
            connection -> {
              JdbcStatements.update(
                  connection,
                  "DELETE FROM notebook_run_history"
                      + HISTORY_KEY
                      + " AND (job = ? OR started_at <= ?)",
                  run.tenant(),
                  run.slug(),
                  run.job(),
                  evictedUpTo);
              // Selecting from content stores nothing if the notebook was deleted during the run.
              return JdbcStatements.update(
                  connection,
                  "INSERT INTO notebook_run_history (tenant, kind, slug, job, started_at, ended_at,"
                      + " failure, failure_access) SELECT tenant, kind, slug, ?, ?, ?, ?, ?"
                      + " FROM content"
                      + HISTORY_KEY,
                  run.job(),
                  run.startedEpochMillis(),
                  run.endedEpochMillis(),
                  failure,
                  AccessJson.write(run.failureAccess()),
                  run.tenant(),
                  run.slug());
            });
  }
}
