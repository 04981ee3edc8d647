package dev.weir.meta.raft;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.meta.state.StateStore;
import dev.weir.meta.state.v1.Outcome;
import dev.weir.meta.state.v1.Transaction;
import java.io.File;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies committed Raft log entries to the state. After a restart, Ratis replays the log from the
 * last snapshot, so entries that the on-disk state already contains are skipped.
 *
 * <p>A disk failure stops the node, because continuing would make it diverge from its peers. The
 * failed entry is still in the log and is applied at the next start. The reply therefore reports an
 * unknown outcome: a failure reply would wrongly mean that the write was never logged.
 */
final class MetaStateMachine extends BaseStateMachine {
  private static final Logger LOG = LoggerFactory.getLogger(MetaStateMachine.class);

  /**
   * The reply for a write that is in the Raft log but could not be applied on this node. It is
   * empty, which means that the outcome is unknown.
   */
  private static final Message UNDECIDED =
      Message.valueOf(ByteString.copyFrom(Outcome.getDefaultInstance().toByteArray()));

  private final SimpleStateMachineStorage snapshots = new SimpleStateMachineStorage();
  private final StateStore store;
  private final DiskReserve reserve;
  private volatile boolean failed;

  MetaStateMachine(StateStore store, DiskReserve reserve) {
    this.store = store;
    this.reserve = reserve;
  }

  /** Runs on the leader before a write is logged. Rejects the write only if disk space is low. */
  @Override
  public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
    TransactionContext transaction = super.startTransaction(request);
    return reserve.hasSpace()
        ? transaction
        : transaction.setException(new IOException("not enough disk space for the Raft log"));
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage)
      throws IOException {
    getLifeCycle()
        .startAndTransition(
            () -> {
              super.initialize(server, groupId, storage);
              snapshots.init(storage);
              load(snapshots.loadLatestSnapshot());
            },
            IOException.class);
  }

  @Override
  public void pause() {
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  /** Loads the snapshot that the leader has just installed. */
  @Override
  public void reinitialize() throws IOException {
    load(snapshots.loadLatestSnapshot());
    if (getLifeCycleState() == LifeCycle.State.PAUSED) {
      getLifeCycle().transition(LifeCycle.State.STARTING);
      getLifeCycle().transition(LifeCycle.State.RUNNING);
    }
  }

  private void load(@Nullable SingleFileSnapshotInfo snapshot) throws IOException {
    if (snapshot == null) {
      return;
    }
    if (snapshot.getIndex() > store.appliedIndex()) {
      LOG.info(
          "restoring the meta state from a Raft snapshot: snapshot={} applied={}",
          snapshot.getIndex(),
          store.appliedIndex());
      store.restore(snapshot.getFile().getPath());
    }
    setLastAppliedTermIndex(snapshot.getTermIndex());
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext context) {
    if (failed) {
      // Entries after a failed entry must not be applied either.
      return CompletableFuture.completedFuture(UNDECIDED);
    }
    LogEntryProto entry = context.getLogEntry();
    try {
      Outcome outcome = apply(entry);
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      return CompletableFuture.completedFuture(
          Message.valueOf(ByteString.copyFrom(outcome.toByteArray())));
    } catch (IOException | RuntimeException e) {
      LOG.error(
          "stopping this meta node because a Raft log entry cannot be applied: index={}",
          entry.getIndex(),
          e);
      failed = true;
      Thread.ofVirtual().start(this::stopServer);
      return CompletableFuture.completedFuture(UNDECIDED);
    }
  }

  private Outcome apply(LogEntryProto entry) throws IOException {
    if (entry.getIndex() <= store.appliedIndex()) {
      return Outcome.newBuilder()
          .setStatus(Outcome.Status.REPLAYED)
          .setIndex(entry.getIndex())
          .build();
    }
    return store.apply(
        entry.getTerm(), entry.getIndex(), parse(entry.getStateMachineLogEntry().getLogData()));
  }

  private static Transaction parse(ByteString data) throws InvalidProtocolBufferException {
    return Transaction.parseFrom(data.asReadOnlyByteBuffer());
  }

  private void stopServer() {
    getServer()
        .thenAccept(
            server -> {
              try {
                server.close();
              } catch (IOException e) {
                LOG.error("cannot stop the Raft server", e);
              }
            });
  }

  /**
   * Returns no data. Callers send a query only to wait until this node is up to date, and then read
   * the state directly.
   */
  @Override
  public CompletableFuture<Message> query(Message request) {
    return CompletableFuture.completedFuture(Message.EMPTY);
  }

  /** Returns this node's current {@code NodeReport} to a peer, without waiting for the log. */
  @Override
  public CompletableFuture<Message> queryStale(Message request, long minIndex) {
    return getServer()
        .thenApply(this::division)
        .thenApply(division -> NodeReports.toMessage(NodeReports.of(division)));
  }

  private RaftServer.Division division(RaftServer server) {
    return UncheckedIo.call(() -> server.getDivision(getGroupId()));
  }

  @Override
  public long takeSnapshot() throws IOException {
    TermIndex last = getLastAppliedTermIndex();
    if (last.getIndex() < 0) {
      return RaftLog.INVALID_LOG_INDEX;
    }
    File file = snapshots.getSnapshotFile(last.getTerm(), last.getIndex());
    store.archive(file.toPath());
    MD5Hash digest = MD5FileUtil.computeAndSaveMd5ForFile(file);
    snapshots.updateLatestSnapshot(
        new SingleFileSnapshotInfo(new FileInfo(file.toPath(), digest), last));
    return last.getIndex();
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return snapshots;
  }

  @Override
  public void close() {
    getLifeCycle().checkStateAndClose(store::close);
  }
}
