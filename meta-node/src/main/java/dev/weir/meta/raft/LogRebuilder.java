package dev.weir.meta.raft;

import dev.weir.contracts.files.FileTrees;
import dev.weir.meta.state.StateStore;
import dev.weir.meta.state.v1.Transaction;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.StorageImplUtils;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.SizeInBytes;

/**
 * Converts the state and the Raft log of a stopped member into the initial snapshot of a new group.
 *
 * <p>Every entry in the log is applied, committed or not. A follower learns of a commit only after
 * the client does, so the last entries may have been acknowledged.
 */
public final class LogRebuilder {
  /**
   * The distance between the old log and the new one. Log indexes are the versions in entity tags
   * and cache keys, so the index of a lost commit must not be used again.
   */
  private static final long INDEX_GAP = 1L << 32;

  /** The term of a new group's first leader, which a snapshot's term must not exceed. */
  private static final long FIRST_TERM = 1;

  private static final SizeInBytes ENTRY_BYTES_MAX = SizeInBytes.valueOf("32MB");

  private LogRebuilder() {}

  /**
   * Writes the new group's data directory. The contents of {@code source} stay valid.
   *
   * @param source the data directory of a member that is not running
   * @param target an empty directory
   * @return false if the member has no state, in which case no snapshot is written
   */
  public static boolean rebuild(Path source, Path target) throws IOException {
    Path copy = target.resolve("state.copy");
    try (StateStore old = StateStore.open(source.resolve("state"))) {
      old.archive(copy);
    }
    try (StateStore state = StateStore.open(target.resolve("state"))) {
      state.restore(copy);
      Files.delete(copy);
      loadLatestSnapshot(source, state);
      replayLog(source, state);
      if (state.appliedIndex() == 0) {
        return false;
      }
      long index = state.appliedIndex() + INDEX_GAP;
      var unused = state.apply(FIRST_TERM, index, Transaction.getDefaultInstance());
      format(target);
      Path snapshot =
          snapshots(target)
              .resolve(SimpleStateMachineStorage.getSnapshotFileName(FIRST_TERM, index));
      state.archive(snapshot);
      var unusedDigest = MD5FileUtil.computeAndSaveMd5ForFile(snapshot.toFile());
      return true;
    }
  }

  /** Creates an empty Raft storage. Otherwise Ratis would create it, and delete the snapshot. */
  private static void format(Path target) throws IOException {
    File folder = Files.createDirectories(RaftSettings.storage(target)).toFile();
    try (RaftStorage storage =
        StorageImplUtils.newRaftStorage(
            folder,
            SizeInBytes.valueOf(0),
            RaftStorage.StartupOption.FORMAT,
            RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION)) {
      storage.initialize();
    }
  }

  private static void loadLatestSnapshot(Path source, StateStore state) throws IOException {
    for (Path file : list(snapshots(source))) {
      if (SimpleStateMachineStorage.SNAPSHOT_REGEX.matcher(file.getFileName().toString()).matches()
          && SimpleStateMachineStorage.getTermIndexFromSnapshotFile(file.toFile()).getIndex()
              > state.appliedIndex()) {
        state.restore(file);
      }
    }
  }

  private static void replayLog(Path source, StateStore state) throws IOException {
    List<LogSegmentPath> segments =
        list(RaftSettings.storage(source).resolve("current")).stream()
            .flatMap(file -> Stream.ofNullable(LogSegmentPath.matchLogSegment(file)))
            .sorted(Comparator.comparing(LogSegmentPath::getStartEnd))
            .toList();
    for (LogSegmentPath segment : segments) {
      List<LogEntryProto> entries = new ArrayList<>();
      int unusedCount =
          LogSegment.readSegmentFile(
              segment.getPath().toFile(),
              segment.getStartEnd(),
              ENTRY_BYTES_MAX,
              RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION,
              null,
              entries::add);
      for (LogEntryProto entry : entries) {
        if (entry.hasStateMachineLogEntry() && entry.getIndex() > state.appliedIndex()) {
          ByteBuffer data = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
          var unused = state.apply(entry.getTerm(), entry.getIndex(), Transaction.parseFrom(data));
        }
      }
    }
  }

  private static Path snapshots(Path dataFolder) {
    return RaftSettings.storage(dataFolder).resolve("sm");
  }

  private static List<Path> list(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    return FileTrees.list(folder);
  }
}
