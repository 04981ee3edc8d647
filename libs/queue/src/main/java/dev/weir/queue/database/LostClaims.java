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
 * Jobs whose workers no longer renew their claims. They are begun anew, unless that was done as
 * often as it may be: such a job may be what its workers die of.
 */
final class LostClaims {
  private static final int GIVEN_BACK_MAX = 100;

  /** Gives such jobs to other workers, or ends them. */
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
      // By its time, so that a claim that is renewed meanwhile stays.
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
