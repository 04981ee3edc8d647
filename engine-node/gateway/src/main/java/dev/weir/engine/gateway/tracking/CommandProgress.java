package dev.weir.engine.gateway.tracking;

import dev.weir.contracts.error.Warning;
import dev.weir.contracts.query.Derivation;
import dev.weir.contracts.query.QueryState;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.lineage.StatementUsage;
import dev.weir.engine.session.QueueWait;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records the progress reports of a command in its status and statistics. */
public final class CommandProgress implements CommandRunner.Progress {
  private final TrackedQuery query;
  private final long startNanos = System.nanoTime();
  private long queuedNanos;
  private long queuedSinceNanos;
  private boolean waiting;
  private byte @Nullable [] returned;

  public CommandProgress(TrackedQuery query) {
    this.query = query;
  }

  @Override
  public void report(long rows, long bytes, double percent) {
    query.meter().returned(rows, bytes);
    query.meter().percent(percent);
  }

  @Override
  public void reportLineage(Derivation target, List<Derivation> views) {
    query.use().recordWrite(target, views);
  }

  @Override
  public void warn(Warning warning) {
    query.warn(warning);
  }

  @Override
  public void returned(byte[] rows) {
    returned = rows;
  }

  /** Returns the result of RETURNING; null for any other command. */
  public byte @Nullable [] returnedRows() {
    return returned;
  }

  @Override
  public StatementUsage usage() {
    return query.use();
  }

  @Override
  public void unchanged() {
    query.use().auditAs(null);
  }

  @Override
  public void queued() {
    waiting = true;
    queuedSinceNanos = System.nanoTime();
    query.moveTo(QueryState.QUEUED);
  }

  @Override
  public void waiting(Supplier<QueueWait> reason) {
    query.waitFor(reason);
  }

  @Override
  public void admitted() {
    query.endWait();
    stopWaiting();
    query.moveTo(QueryState.RUNNING);
  }

  /** Records the command's run time, which excludes the time that it was queued. */
  public void finish() {
    stopWaiting();
    query.meter().ran(System.nanoTime() - startNanos - queuedNanos);
  }

  private void stopWaiting() {
    if (waiting) {
      waiting = false;
      queuedNanos += System.nanoTime() - queuedSinceNanos;
      query.meter().queued(queuedNanos);
    }
  }
}
