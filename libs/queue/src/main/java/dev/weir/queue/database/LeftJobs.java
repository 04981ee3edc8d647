package dev.weir.queue.database;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.Statements;
import dev.weir.queue.Job;
import java.util.List;
import java.util.function.BiConsumer;

/** Jobs that the metadata DB has from a time in which it carried them. Thread-safe. */
public final class LeftJobs {
  private static final int AT_ONCE = 200;

  private final MetadataDatabase database;

  public LeftJobs(MetadataDatabase database) {
    this.database = database;
  }

  private record Left(Job job, String key) {}

  /**
   * Hands over each job with the key that it was submitted under, empty where it had none, and then
   * forgets it. Those that a worker still does stay until it has ended or lost them.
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
