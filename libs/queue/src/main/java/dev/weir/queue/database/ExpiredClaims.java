package dev.weir.queue.database;

import dev.weir.contracts.query.OutputAccess;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.queue.Job;
import dev.weir.queue.JobFailures;
import dev.weir.queue.JobState;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Recovers jobs whose workers stopped renewing their claims. Such a job is requeued unless its
 * attempts are exhausted, since the job itself may be crashing its workers.
 */
final class ExpiredClaims {
  private static final int BATCH_MAX = 100;

  /** Requeues, fails or cancels the jobs whose claims have expired. */
  void recover(Connection connection, long now) throws SQLException {
    List<Job> jobs =
        JdbcStatements.list(
            connection,
            "SELECT "
                + JobRows.COLUMNS
                + " FROM job WHERE state = 'RUNNING' AND lease_until < ? LIMIT "
                + BATCH_MAX,
            JobRows::read,
            now);
    for (Job job : jobs) {
      boolean retry = !job.stopping() && job.attempt() < job.attemptsMax();
      JobState state =
          retry ? JobState.QUEUED : job.stopping() ? JobState.CANCELLED : JobState.FAILED;
      // Check the expiry again, so that a claim that was renewed meanwhile is kept.
      JdbcStatements.update(
          connection,
          "UPDATE job SET state = ?, lease = NULL, stopping = 0, failure = ?, ended_at = ?"
              + " WHERE id = ? AND state = 'RUNNING' AND lease_until < ?",
          state.name(),
          retry ? null : JobFailures.write(JobFailures.lostWorker(job), OutputAccess.PUBLIC),
          retry ? null : now,
          job.id(),
          now);
    }
  }
}
