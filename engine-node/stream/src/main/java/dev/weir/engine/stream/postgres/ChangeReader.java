package dev.weir.engine.stream.postgres;

import dev.weir.engine.federation.PostgresReplicationSession;
import dev.weir.engine.stream.postgres.PgOutputMessage.Begin;
import dev.weir.engine.stream.postgres.PgOutputMessage.Change;
import dev.weir.engine.stream.postgres.PgOutputMessage.Commit;
import dev.weir.engine.stream.postgres.PgOutputMessage.Ignored;
import dev.weir.engine.stream.postgres.PgOutputMessage.Relation;
import dev.weir.engine.stream.postgres.PgOutputMessage.Truncate;
import dev.weir.engine.stream.postgres.TableChanges.Backlog;
import dev.weir.engine.stream.postgres.TableChanges.Transaction;
import dev.weir.engine.stream.source.PendingChanges;
import dev.weir.engine.stream.source.PostgresSettings.SourceTable;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a slot, commits the changes of each table at its commit interval, and confirms the slot up
 * to the oldest change that is not committed.
 */
final class ChangeReader implements AutoCloseable {
  /** The memory for the uncommitted changes of all tables. */
  private static final long MEMORY_BYTES_MAX = 16 << 20;

  private static final int MEMORY_CHECK_BYTES = 64 << 10;
  private static final long IDLE_SLEEP_MILLIS_MAX = 50;

  /** How often commits are considered. Commit intervals are far longer. */
  private static final long TICK_MILLIS = 50;

  /** How often the slot advances and DDL is noticed while nothing is committed. */
  private static final long CHECK_INTERVAL_MILLIS = 5_000;

  private static final long TARGET_CHECK_INTERVAL_MILLIS = 60_000;

  private final Replication replication;
  private final SlotCheckpoint checkpoint;
  private final String server;
  private final Map<Long, TableChanges> tables = new LinkedHashMap<>();

  /** Every transaction that commits before this position has been decoded. */
  private long decoded;

  private @Nullable Transaction transaction;

  /** When the last decoded transaction committed; null once the reader has caught up. */
  private @Nullable Instant behindSince;

  private long uncheckedBytes;
  private long clockOriginNanos = System.nanoTime();
  private long nextTickMillis;
  private long nextCheckMillis;
  private long nextTargetCheckMillis = TARGET_CHECK_INTERVAL_MILLIS;

  ChangeReader(
      Replication replication,
      SlotCheckpoint checkpoint,
      String server,
      long confirmed,
      List<ReplicaTable> targets) {
    this.replication = replication;
    this.checkpoint = checkpoint;
    this.server = server;
    this.decoded = confirmed;
    for (ReplicaTable target : targets) {
      TableChanges changes = new TableChanges(replication, target);
      tables.put(changes.oid(), changes);
    }
  }

  /** Replicates until tables must be copied again, and returns the reason for each of them. */
  Map<SourceTable, String> run() throws InterruptedException {
    try (PostgresReplicationSession session = replication.connect();
        ReplicationStream stream =
            new ReplicationStream(
                session, replication.slot().name(), replication.publications().names())) {
      long sleepMillis = 0;
      while (!Thread.interrupted()) {
        ByteBuffer message = stream.poll();
        if (message != null) {
          sleepMillis = 0;
          handle(message);
        } else {
          if (transaction == null) {
            decoded = Math.max(decoded, stream.receivedPosition());
            behindSince = null;
          }
          sleepMillis = Math.min(2 * sleepMillis + 1, IDLE_SLEEP_MILLIS_MAX);
          Thread.sleep(Duration.ofMillis(sleepMillis));
        }
        if (transaction == null && clockMillis() >= nextTickMillis) {
          Map<SourceTable, String> toCopy = tick(stream);
          if (!toCopy.isEmpty()) {
            return toCopy;
          }
        }
      }
      throw new InterruptedException();
    }
  }

  /**
   * Returns the time spent reading. If it included commits, slow commits would leave no time to
   * read between them.
   */
  private long clockMillis() {
    return Duration.ofNanos(System.nanoTime() - clockOriginNanos).toMillis();
  }

  private void handle(ByteBuffer message) throws InterruptedException {
    uncheckedBytes += message.remaining();
    switch (PgOutputMessage.parse(message)) {
      case Begin begin -> {
        transaction = new Transaction(begin, decoded, clockMillis());
        behindSince = begin.committed();
      }
      case Commit commit -> {
        transaction = null;
        decoded = Math.max(decoded, commit.endLsn());
      }
      case Relation relation -> find(relation.oid()).ifPresent(table -> table.describe(relation));
      case Change change -> {
        TableChanges table = tables.get(change.oid());
        if (table != null) {
          table.add(change, Objects.requireNonNull(transaction));
          commitIfFull(table);
        }
      }
      case Truncate truncate -> {
        for (long oid : truncate.oids()) {
          find(oid).ifPresent(table -> table.truncate(Objects.requireNonNull(transaction)));
        }
      }
      case Ignored _ -> {}
    }
    if (uncheckedBytes >= MEMORY_CHECK_BYTES) {
      uncheckedBytes = 0;
      limitMemory();
    }
  }

  /** The publication may contain tables that the Stream does not. */
  private Optional<TableChanges> find(long oid) {
    return Optional.ofNullable(tables.get(oid));
  }

  private void commitIfFull(TableChanges table) throws InterruptedException {
    if (table.pending().isFull(replication.commitBytes())) {
      report();
      table.commitPart();
    }
  }

  private void limitMemory() {
    List<PendingChanges> all = tables.values().stream().map(TableChanges::pending).toList();
    while (all.stream().mapToLong(PendingChanges::memoryBytes).sum() > MEMORY_BYTES_MAX) {
      all.stream().max(Comparator.comparingLong(PendingChanges::memoryBytes)).orElseThrow().spill();
    }
  }

  /** Does the work that is due between two transactions. */
  private Map<SourceTable, String> tick(ReplicationStream stream) throws InterruptedException {
    long startedNanos = System.nanoTime();
    long now = clockMillis();
    nextTickMillis = now + TICK_MILLIS;
    boolean checked = now >= nextCheckMillis;
    if (checked) {
      nextCheckMillis = now + CHECK_INTERVAL_MILLIS;
      check(now);
    }
    // A copy pauses replication, so the other tables commit first.
    boolean stopping = !copyReasons().isEmpty();
    boolean committed = false;
    for (TableChanges table : tables.values()) {
      Backlog backlog = table.backlog();
      if (table.hasOnlyLayoutChange()
          || (backlog != null && (stopping || now >= backlog.dueMillis()))) {
        table.commit(decoded);
        committed = true;
      }
    }
    Map<SourceTable, String> toCopy = copyReasons();
    if ((checked || committed) && toCopy.isEmpty()) {
      long position = confirmable();
      checkpoint.write(
          server, position, tables.values().stream().map(TableChanges::target).toList());
      stream.confirm(position);
      report();
    }
    clockOriginNanos += System.nanoTime() - startedNanos;
    return toCopy;
  }

  private void check(long now) throws InterruptedException {
    boolean targets = now >= nextTargetCheckMillis;
    if (targets) {
      nextTargetCheckMillis = now + TARGET_CHECK_INTERVAL_MILLIS;
    }
    for (TableChanges table : tables.values()) {
      if (table.backlog() == null && (!targets || table.reloadTarget())) {
        table.followDefinition();
      }
    }
  }

  private Map<SourceTable, String> copyReasons() {
    Map<SourceTable, String> reasons = new HashMap<>();
    for (TableChanges table : tables.values()) {
      if (table.copyReason() != null) {
        reasons.put(table.target().source(), table.copyReason());
      }
    }
    return reasons;
  }

  private List<Backlog> backlogs() {
    return tables.values().stream().map(TableChanges::backlog).filter(Objects::nonNull).toList();
  }

  private long confirmable() {
    return backlogs().stream().mapToLong(Backlog::lsn).reduce(decoded, Math::min);
  }

  private void report() {
    Instant oldest =
        backlogs().stream().map(Backlog::oldest).min(Comparator.naturalOrder()).orElse(behindSince);
    replication.status().reportChanges(confirmable(), replication.slot().serverPosition(), oldest);
  }

  @Override
  public void close() {
    tables.values().forEach(TableChanges::close);
  }
}
