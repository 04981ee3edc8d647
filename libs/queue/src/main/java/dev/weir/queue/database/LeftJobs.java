package dev.weir.queue.database;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.Statements;
import dev.weir.queue.Job;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Migrates the jobs that remain in the metadata DB after the queue was switched to another backend.
 * Thread-safe.
 */
public final class LeftJobs {
  private static final int AT_ONCE = 200;

  private final MetadataDatabase database;

  public LeftJobs(MetadataDatabase database) {
    this.database = database;
  }

  private record Left(Job job, String key) {}

  /**
   * Passes each job and its deduplication key (empty if it had none) to {@code taker}, then deletes
   * the job. A running job stays until its worker ends it or loses the claim.
   */
  public void moveTo(BiConsumer<Job, String> taker) {
    List<Left> some = list();
    while (!some.isEmpty()) {
      for (Left left : some) {
        String id = left.job().id();
        taker.accept(left.job(), left.key().equals(id) ? "" : left.key());
        database.transact(
            connection -> Statements.update(connection, "DELETE FROM job WHERE id = ?", id));
      }
      some = list();
    }
  }

  private List<Left> list() {
    return database.transact(
        connection ->
            Statements.list(
                connection,
                "SELECT job_key, "
                    + JobRows.COLUMNS
                    + " FROM job WHERE state <> 'RUNNING' OR lease_until < ? ORDER BY id LIMIT "
                    + AT_ONCE,
                row -> new Left(JobRows.read(row), row.getString("job_key")),
                Statements.now(connection)));
  }
}
