package dev.weir.queue.database;

import dev.weir.queue.Job;
import dev.weir.queue.JobFailures;
import dev.weir.queue.JobProgress;
import dev.weir.queue.JobState;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Maps rows of the {@code job} table to jobs. */
final class JobRows {
  static final String COLUMNS =
      "id, tenant, principal, kind, subject, priority, state, attempt, attempts_max, arguments,"
          + " percent_done, progress, checkpoint, result, failure, worker, stopping, created_at,"
          + " due_at, started_at, ended_at";

  private JobRows() {}

  static Job read(ResultSet row) throws SQLException {
    return new Job(
        row.getString("id"),
        row.getString("tenant"),
        row.getString("principal"),
        row.getString("kind"),
        row.getString("subject"),
        row.getInt("priority"),
        JobState.valueOf(row.getString("state")),
        row.getInt("attempt"),
        row.getInt("attempts_max"),
        row.getString("arguments"),
        new JobProgress(
            row.getDouble("percent_done"), row.getString("progress"), row.getString("checkpoint")),
        row.getString("result"),
        JobFailures.read(row.getString("failure")),
        JobFailures.readAccess(row.getString("failure")),
        row.getString("worker"),
        row.getInt("stopping") != 0,
        row.getLong("created_at"),
        row.getLong("due_at"),
        row.getObject("started_at", Long.class),
        row.getObject("ended_at", Long.class));
  }
}
