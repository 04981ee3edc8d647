package dev.weir.queue.database;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.queue.Job;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Migrates the jobs that remain in the metadata DB after the queue was switched to another backend.
 * Thread-safe.
 */
public final class LeftoverJobs {
  private static final int BATCH_SIZE = 200;

  private final MetadataDatabase database;

  public LeftoverJobs(MetadataDatabase database) {
    this.database = database;
  }

  private record Leftover(Job job, String key) {}

  /**
   * Passes each job and its deduplication key (empty if it had none) to {@code target}, then
   * deletes the job. A running job stays until its worker ends it or loses the claim.
   */
  public void moveTo(BiConsumer<Job, String> target) {
    List<Leftover> batch = list();
    while (!batch.isEmpty()) {
      for (Leftover leftover : batch) {
        String id = leftover.job().id();
        target.accept(leftover.job(), leftover.key().equals(id) ? "" : leftover.key());
        database.transact(
            connection -> JdbcStatements.update(connection, "DELETE FROM job WHERE id = ?", id));
      }
      batch = list();
    }
  }

  private List<Leftover> list() {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT job_key, "
                    + JobRows.COLUMNS
                    + " FROM job WHERE state <> 'RUNNING' OR lease_until < ? ORDER BY id LIMIT "
                    + BATCH_SIZE,
                row -> new Leftover(JobRows.read(row), row.getString("job_key")),
                JdbcStatements.now(connection)));
  }
}
