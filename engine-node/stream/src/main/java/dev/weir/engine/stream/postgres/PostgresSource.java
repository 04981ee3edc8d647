package dev.weir.engine.stream.postgres;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.federation.PostgresReplicationSession;
import dev.weir.engine.stream.source.PendingChanges;
import dev.weir.engine.stream.source.PostgresSettings.SourceTable;
import dev.weir.engine.stream.source.SourceContext;
import dev.weir.engine.stream.source.StreamSource;
import java.util.Map;

/**
 * Replicates PostgreSQL tables through one logical replication slot. Each target table stores its
 * own WAL position in its commits, so a change is applied exactly once whatever the slot resends. A
 * table is copied when it is new, and again whenever its change records cannot reproduce it.
 */
public final class PostgresSource implements StreamSource {
  private final long commitBytes;

  public PostgresSource() {
    this(PendingChanges.COMMIT_BYTES);
  }

  /** Creates a source that splits copies and transactions at another size. */
  PostgresSource(long commitBytes) {
    this.commitBytes = commitBytes;
  }

  @Override
  public void run(SourceContext context) throws InterruptedException {
    try (PostgresReplicationSession control = connect(context)) {
      Replication replication = Replication.of(context, control, commitBytes);
      Map<SourceTable, String> toCopy = Map.of();
      while (true) {
        try (ChangeReader reader = new ReplicationStart(replication).prepare(toCopy)) {
          toCopy = reader.run();
        }
      }
    } catch (RuntimeException e) {
      throwIfInterrupted();
      throw e;
    }
  }

  @Override
  public void drop(SourceContext context) throws InterruptedException {
    SlotCheckpoint checkpoint = SlotCheckpoint.load(context.store(), Replication.slotName(context));
    try (PostgresReplicationSession control = connect(context)) {
      Replication replication = Replication.of(context, control, commitBytes);
      replication.slot().drop();
      replication.publications().drop();
    } catch (RuntimeException e) {
      throwIfInterrupted();
      // A Stream that never reached its server created nothing there.
      if (!(e instanceof WeirException) || checkpoint.server().isPresent()) {
        throw e;
      }
    }
    checkpoint.delete();
  }

  private static PostgresReplicationSession connect(SourceContext context) {
    return PostgresReplicationSession.openControl(context.databases(), context.connection());
  }

  /** An interrupt closes the socket, which the driver reports as a failure of the connection. */
  private static void throwIfInterrupted() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }
}
