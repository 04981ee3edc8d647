package dev.weir.engine.stream.postgres;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.federation.PostgresReplicationSession;
import dev.weir.engine.stream.postgres.PgOutputMessage.Tuple;
import dev.weir.engine.stream.source.PendingChanges;
import dev.weir.engine.stream.source.PostgresSettings.SourceTable;
import dev.weir.engine.write.segment.Operation;
import dev.weir.sql.SqlText;
import java.sql.SQLException;
import java.time.Instant;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.iceberg.catalog.TableIdentifier;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOut;

/**
 * Copies source tables as of one snapshot. A temporary slot provides the snapshot together with its
 * exact WAL position, from which the Stream's own slot continues for the copied tables.
 *
 * <p>A table's first commit also deletes its old rows, and only its last commit stores a position.
 * An interrupted copy therefore starts again and never shows a row twice.
 */
final class TableCopy implements AutoCloseable {
  private static final int ROWS_PER_REPORT = 4_096;

  private final Replication replication;
  private final PostgresReplicationSession session;
  private final Instant started = Instant.now();
  private long snapshotLsn;

  TableCopy(Replication replication) {
    this.replication = replication;
    this.session = replication.connect();
  }

  /** Takes the snapshot. Waits for the transactions that are running on the server. */
  void begin() {
    replication.status().reportCopy(started, "waiting for running transactions");
    String slot =
        "%s_copy_%08x".formatted(replication.slot().name(), ThreadLocalRandom.current().nextInt());
    session.execute("BEGIN READ ONLY ISOLATION LEVEL REPEATABLE READ");
    snapshotLsn =
        session
            .query(
                "CREATE_REPLICATION_SLOT " + slot + " TEMPORARY LOGICAL pgoutput USE_SNAPSHOT",
                row -> ReplicationSlot.parse(row.getString("consistent_point")))
            .getFirst();
  }

  /** Replaces the rows of a table's target, which is created or altered as needed. */
  ReplicaTable copy(SourceTable source, Optional<ReplicaLayout> earlier)
      throws InterruptedException {
    var context = replication.context();
    TableIdentifier name = replication.settings().target(source);
    TableDefinition definition =
        new SourceCatalog(session, replication.publications().names()).load(source);
    // The table may have been replaced or lost its key since it was added to a publication.
    replication.publications().requireCoverage(source, definition);
    ReplicaLayout layout =
        new ReplicaSchema(context, session, source, name, definition).apply(earlier.orElse(null));
    ReplicaTable target = new ReplicaTable(context, source, name, context.loadTable(name));
    try (PendingChanges changes = new PendingChanges(context, name, target.table())) {
      changes.builder().truncate();
      copyRows(target, layout, changes);
    } catch (SQLException e) {
      throw session.failure(e);
    }
    return target;
  }

  private void copyRows(ReplicaTable target, ReplicaLayout initial, PendingChanges changes)
      throws SQLException, InterruptedException {
    SourceTable source = target.source();
    ReplicaLayout layout = initial;
    RowConverter converter =
        new RowConverter(
            layout,
            target.table().schema(),
            column -> replication.status().rounded(source, column));
    String sql =
        "COPY (SELECT %s FROM %s) TO STDOUT"
            .formatted(
                SqlText.names(
                    layout.source().columns().stream().map(TableDefinition.Column::name).toList()),
                SourceCatalog.sqlName(source, layout.source()));
    CopyOut copy = session.connection().unwrap(PGConnection.class).getCopyAPI().copyOut(sql);
    BitSet noneUnchanged = new BitSet();
    long rows = 0;
    for (byte[] line = copy.readFromCopy(); line != null; line = copy.readFromCopy()) {
      if (rows++ % ROWS_PER_REPORT == 0) {
        report(source, rows - 1);
      }
      long number = rows;
      Tuple tuple = new Tuple(PostgresText.copyRow(line), noneUnchanged);
      converter.add(changes.builder(), Operation.UPSERT, tuple, () -> "copied row " + number);
      if (changes.isFull(replication.commitBytes())) {
        layout = revalidate(source, layout);
        target.commit(changes, null, layout);
      }
    }
    report(source, rows);
    target.commit(changes, new ReplicaPosition(snapshotLsn, 0), revalidate(source, layout));
  }

  private void report(SourceTable source, long rows) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    replication
        .status()
        .reportCopy(started, SourceCatalog.displayName(source) + ": " + rows + " rows");
  }

  /** A table that was rewritten after the snapshot appears empty in it. */
  private ReplicaLayout revalidate(SourceTable source, ReplicaLayout layout) {
    TableDefinition current = replication.catalog().load(source);
    Optional<String> reason = replication.catalog().findCopyReason(layout.source(), current);
    if (reason.isPresent()) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the copy of " + SourceCatalog.displayName(source) + " restarts because " + reason.get());
    }
    return current.columns().size() == layout.targets().size()
        ? new ReplicaLayout(current, layout.targets())
        : layout;
  }

  @Override
  public void close() {
    session.close();
  }
}
