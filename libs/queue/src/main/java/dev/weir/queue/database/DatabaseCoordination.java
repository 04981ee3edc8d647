package dev.weir.queue.database;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.DatabaseKind;
import dev.weir.queue.Coordination;
import dev.weir.queue.InProcessTopics;
import dev.weir.queue.JobQueue;
import dev.weir.queue.Locks;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.Topics;

/** Implements jobs, locks and messages on the metadata DB. Closing it leaves the database open. */
public final class DatabaseCoordination implements Coordination {
  /**
   * Duration of a lock's lease, as a multiple of the lease of a job claim. A longer lease needs
   * fewer renewal writes, and it is acceptable that another process takes over an abandoned lock
   * later.
   */
  private static final int LOCK_LEASES = 3;

  private final Topics topics;
  private final DatabaseJobQueue jobs;
  private final Locks locks;

  public DatabaseCoordination(MetadataDatabase database, QueueLimits limits) {
    this(database, limits, new InProcessTopics());
  }

  /**
   * Creates the job queue, locks and topics on the given database.
   *
   * @param listeners the subscribers in this process
   */
  DatabaseCoordination(MetadataDatabase database, QueueLimits limits, InProcessTopics listeners) {
    if (database.kind() == DatabaseKind.H2) {
      this.topics = listeners;
    } else if (database.kind() == DatabaseKind.MYSQL || database.isProxied()) {
      this.topics = new PolledTopics(database, listeners);
    } else {
      this.topics = new PostgresTopics(database, listeners);
    }
    this.jobs = new DatabaseJobQueue(database, limits, topics);
    this.locks = new DatabaseLocks(database, LOCK_LEASES * limits.leaseMillis());
  }

  @Override
  public JobQueue jobs() {
    return jobs;
  }

  @Override
  public Locks locks() {
    return locks;
  }

  @Override
  public Topics topics() {
    return topics;
  }

  @Override
  public void close() {
    jobs.close();
    if (topics instanceof PostgresTopics open) {
      open.close();
    } else if (topics instanceof PolledTopics open) {
      open.close();
    }
  }
}
