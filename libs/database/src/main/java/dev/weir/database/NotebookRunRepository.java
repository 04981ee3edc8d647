package dev.weir.database;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Stores the latest automatic run of each notebook. Thread-safe. */
public final class NotebookRunRepository {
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
    return database
        .transact(
            connection ->
                JdbcStatements.list(
                    connection,
                    "SELECT slug, ended_at FROM notebook_run WHERE tenant = ? AND state = 'FAILED'",
                    row -> Map.entry(row.getString(1), row.getLong(2)),
                    tenant))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Stores a run, replacing the previous one. */
  public void put(NotebookRun run) {
    String failure = run.failure() == null ? null : JdbcStatements.replaceNul(run.failure());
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
        failure == null || failure.length() <= NotebookRun.FAILURE_MAX
            ? failure
            : failure.substring(0, NotebookRun.FAILURE_MAX),
        AccessJson.write(run.failureAccess()),
        run.document(),
        run.tenant(),
        run.slug());
  }
}
