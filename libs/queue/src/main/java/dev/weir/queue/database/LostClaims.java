package dev.weir.queue.database;

import dev.weir.contracts.query.OutputAccess;
import dev.weir.database.Statements;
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
final class LostClaims {
  private static final int GIVEN_BACK_MAX = 100;

  /** Requeues, fails or cancels the jobs whose claims have expired. */
  void giveBack(Connection connection, long now) throws SQLException {
    List<Job> jobs =
        Statements.list(
            connection,
            "SELECT "
                + JobRows.COLUMNS
                + " FROM job WHERE state = 'RUNNING' AND lease_until < ? LIMIT "
                + GIVEN_BACK_MAX,
            JobRows::read,
            now);
    for (Job job : jobs) {
      boolean again = !job.stopping() && job.attempt() < job.attemptsMax();
      JobState state =
          again ? JobState.QUEUED : job.stopping() ? JobState.CANCELLED : JobState.FAILED;
      // Check the expiry again, so that a claim that was renewed meanwhile is kept.
      Statements.update(
          connection,
          "UPDATE job SET state = ?, lease = NULL, stopping = 0, failure = ?, ended_at = ?"
              + " WHERE id = ? AND state = 'RUNNING' AND lease_until < ?",
          state.name(),
          again ? null : JobFailures.write(JobFailures.lostWorker(job), OutputAccess.PUBLIC),
          again ? null : now,
          job.id(),
          now);
    }
  }
}
