package dev.weir.engine.stream.postgres;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.federation.PostgresReplicationSession;
import dev.weir.engine.stream.source.PostgresSettings.SourceTable;
import dev.weir.engine.stream.source.SourceTransaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One pass over a fixed set of tables. It verifies that no change was lost and creates what is
 * missing. Then it either copies the tables that need it, or follows the slot until one does. Used
 * once.
 */
final class ReplicationRound {
  private final Replication replication;
  private final ReplicationSlot slot;
  private final TableFailures failures;
  private final ServerIdentity server;

  /** The tables that have not failed, as they were published. */
  private final Map<SourceTable, TableDefinition> active = new LinkedHashMap<>();

  ReplicationRound(Replication replication) {
    this.replication = replication;
    this.slot = replication.slot();
    this.failures = replication.failures();
    this.server = ServerIdentity.load(replication);
  }

  void run() throws InterruptedException {
    // An earlier reader commits, writes the checkpoint and confirms, in that order. Reading in the
    // opposite order never finds the slot ahead, even if that reader is still running.
    Optional<ReplicationSlot.State> state = slot.awaitInactive();
    SlotCheckpoint checkpoint = SlotCheckpoint.load(replication.context().store(), slot.name());
    TableSelection selection = new TableSelection(replication, checkpoint.sources());
    List<SourceTable> sources = selection.sources();
    replication.context().declareReplicas(selection.sourcesByTarget());
    replication.status().select(sources, selection.excess());
    Map<SourceTable, ReplicaTable> targets = new HashMap<>();
    sources.forEach(
        source ->
            ReplicaTable.find(replication, source)
                .filter(ReplicaTable::isCopied)
                .ifPresent(table -> targets.put(source, table)));
    SlotContinuity continuity = new SlotContinuity(replication, server, checkpoint);
    continuity.verify(state, List.copyOf(targets.values()));
    replication.exclusions().load(server.systemId());
    selection.requireExclusionsApply();
    checkpoint.describe(server, sources);
    List<SourceTable> valid = validate(selection, sources);
    if (state.isEmpty()) {
      // A mistake in the Stream's definition must not leave a slot that retains WAL.
      requireAny(valid, sources);
      checkpoint.write(0, List.of());
    }
    publish(sources, valid);
    requireAny(active.keySet(), sources);
    long confirmed = prepareSlot(state);
    List<ReplicaTable> ready = new ArrayList<>();
    for (SourceTable source : active.keySet()) {
      if (canContinue(source, targets.get(source), checkpoint, confirmed)) {
        continuity.requireComplete(targets.get(source), confirmed);
        replication.status().follows(targets.get(source));
        ready.add(targets.get(source));
      }
    }
    checkpoint.write(confirmed, ready);
    try (ChangeReader reader =
        new ChangeReader(replication, checkpoint, server, confirmed, ready)) {
      reader.followDefinitions();
      if (ready.size() < active.size() || reader.needsCopy()) {
        copy(reader, checkpoint);
      } else {
        reader.follow(() -> hasOtherTables(selection));
      }
    }
  }

  private List<SourceTable> validate(TableSelection selection, List<SourceTable> tables)
      throws InterruptedException {
    List<SourceTable> valid = new ArrayList<>();
    for (SourceTable table : tables) {
      if (!failures.isWaiting(table) && failures.check(table, () -> selection.validate(table))) {
        valid.add(table);
      }
    }
    return valid;
  }

  private void requireAny(Collection<SourceTable> remaining, List<SourceTable> sources) {
    if (remaining.isEmpty()) {
      replication.status().reportFailures();
      throw failures.find(sources.getFirst()).orElseThrow();
    }
  }

  /**
   * Also unpublishes the failed tables: with some problems, PostgreSQL would refuse their updates.
   */
  private void publish(List<SourceTable> sources, List<SourceTable> valid)
      throws InterruptedException {
    for (SourceTable source : valid) {
      failures.check(source, () -> active.put(source, replication.catalog().load(source)));
    }
    // While no table is valid, the slot does not advance, so a table can continue without a copy.
    Collection<TableDefinition> retained =
        valid.isEmpty()
            ? sources.stream()
                .flatMap(source -> replication.catalog().find(source).stream())
                .filter(table -> table.problem() == null)
                .toList()
            : active.values();
    Map<Long, String> missing = replication.publications().retain(retained);
    for (Map.Entry<SourceTable, TableDefinition> table : active.entrySet()) {
      failures.isolate(table.getKey(), () -> publish(table.getKey(), table.getValue(), missing));
    }
  }

  private void publish(SourceTable source, TableDefinition definition, Map<Long, String> missing) {
    try {
      replication.publications().add(source, definition, missing);
    } catch (WeirException failure) {
      boolean unchanged =
          replication
              .catalog()
              .find(source)
              .filter(now -> now.members().keySet().equals(definition.members().keySet()))
              .isPresent();
      throw unchanged ? failure : RestartException.altered(source);
    }
  }

  /** Returns the slot's position. */
  private long prepareSlot(Optional<ReplicationSlot.State> state) {
    if (state.isPresent()) {
      replication.status().startsAt(state.get().confirmed());
      if (state.get().failover() || !slot.supportsFailover()) {
        return state.get().confirmed();
      }
    }
    boolean failover = slot.supportsFailover();
    try (PostgresReplicationSession session = replication.connect()) {
      server.requireSame(session);
      if (state.isPresent()) {
        slot.enableFailover(session);
        return state.get().confirmed();
      }
      long position = replication.status().awaitTransactions(() -> slot.create(session, failover));
      replication.status().startsAt(position);
      return position;
    }
  }

  private boolean canContinue(
      SourceTable source,
      @Nullable ReplicaTable target,
      SlotCheckpoint checkpoint,
      long confirmed) {
    if (replication.status().needsCopy(source)) {
      return false;
    }
    // A copy may have committed just before a crash, without reaching the checkpoint.
    if (target != null && (checkpoint.contains(target) || target.position().lsn() > confirmed)) {
      return true;
    }
    if (checkpoint.find(source).isPresent()) {
      replication.status().requireCopy(source, TableChanges.TARGET_GONE);
    }
    return false;
  }

  /** Returns whether a pattern matches other tables, or a failed table should be tried again. */
  private boolean hasOtherTables(TableSelection earlier) throws InterruptedException {
    List<SourceTable> sources = earlier.sources();
    TableSelection selection = new TableSelection(replication, sources);
    return !selection.sources().equals(sources)
        || !selection.excess().equals(earlier.excess())
        || !validate(
                selection, sources.stream().filter(table -> !active.containsKey(table)).toList())
            .isEmpty();
  }

  /**
   * Brings all tables to the position of one snapshot. The tables that readers already see get
   * there in one commit. Each new table follows in its own commit, so that an interruption loses
   * less work.
   */
  private void copy(ChangeReader reader, SlotCheckpoint checkpoint) throws InterruptedException {
    try (SourceSnapshot snapshot = new SourceSnapshot(replication, active)) {
      snapshot.begin(server);
      List<TableChanges> followed = reader.readUntil(snapshot);
      List<ReplicaTable> complete =
          new ArrayList<>(followed.stream().map(TableChanges::target).toList());
      List<SourceTable> missing = new ArrayList<>(active.keySet());
      complete.forEach(table -> missing.remove(table.source()));
      List<SourceTable> added = new ArrayList<>();
      try (SourceTransaction transaction = replication.context().begin()) {
        for (SourceTable source : missing) {
          if (ReplicaTable.find(replication, source)
              .map(target -> target.table().currentSnapshot())
              .isEmpty()) {
            added.add(source);
          } else {
            failures.isolate(
                source,
                () ->
                    complete.add(
                        new TableCopy(replication, snapshot, transaction, source).copyAll()));
          }
        }
        for (TableChanges table : followed) {
          failures.isolate(table.target().source(), () -> table.stageUntil(snapshot, transaction));
        }
        transaction.commit();
      }
      checkpoint.write(snapshot.lsn(), complete);
      complete.forEach(replication.status()::follows);
      for (SourceTable source : added) {
        failures.isolate(source, () -> complete.add(copyNew(source, snapshot)));
        checkpoint.write(snapshot.lsn(), complete);
        replication.status().follows(complete.getLast());
      }
    }
  }

  private ReplicaTable copyNew(SourceTable source, SourceSnapshot snapshot)
      throws InterruptedException {
    try (SourceTransaction transaction = replication.context().begin()) {
      ReplicaTable target = new TableCopy(replication, snapshot, transaction, source).copyAll();
      transaction.commit();
      return target;
    }
  }
}
