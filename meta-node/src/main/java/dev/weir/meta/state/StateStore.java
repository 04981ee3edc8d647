package dev.weir.meta.state;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.FileTrees;
import dev.weir.meta.state.v1.Applied;
import dev.weir.meta.state.v1.Outcome;
import dev.weir.meta.state.v1.Transaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Stores the replicated state on this node's disk in RocksDB. Each value is prefixed with the index
 * of the log entry that wrote it.
 *
 * <p>The log position is written in the same batch as the data, so after a crash the log is
 * replayed from exactly that point. RocksDB's WAL is not synced, because the Raft log still has any
 * entries that a power failure loses.
 *
 * <p>Thread-safe. A read-write lock ensures that each read sees a single log position, and that the
 * database is not closed or replaced during a read.
 */
public final class StateStore implements AutoCloseable {
  /**
   * The storage format version. Increment it when keys or values change in a way that an older
   * release cannot read.
   */
  public static final int LAYOUT = 1;

  private final Path folder;
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private final CopyOnWriteArrayList<Runnable> accessListeners = new CopyOnWriteArrayList<>();
  private final KeyWatches watches = new KeyWatches();
  private final ChangeJournal journal;
  private final WriteOptions writeOptions = new WriteOptions().setSync(false);
  private @Nullable StateDatabase database;
  private volatile Applied applied;

  private StateStore(Path folder, StateDatabase database) {
    this.folder = folder;
    this.database = database;
    this.applied = positionOf(database);
    this.journal = new ChangeJournal(applied.getIndex());
  }

  /**
   * Opens the state in a directory, creating an empty state if there is none.
   *
   * @throws WeirException DATA_FOLDER_IN_USE, DATA_FOLDER_UNUSABLE
   */
  public static StateStore open(Path folder) {
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw unusable(folder, e);
    }
    return new StateStore(folder, openDatabase(folder));
  }

  /**
   * Registers a listener that runs under the write lock whenever principals, tokens or roles may
   * have changed.
   */
  public void onAccessChange(Runnable listener) {
    accessListeners.add(listener);
  }

  /** Returns the means to wait for changes to keys. */
  public KeyWatches watches() {
    return watches;
  }

  public ChangeJournal journal() {
    return journal;
  }

  /** Returns the index of the last applied log entry, or 0 if there is none. */
  public long appliedIndex() {
    return applied.getIndex();
  }

  /**
   * Runs a query on a consistent view of the state.
   *
   * @param query must not block or retain the view
   * @throws WeirException UNAVAILABLE if the node has been stopped
   */
  public <T> T read(Function<StateView, T> query) {
    lock.readLock().lock();
    try {
      return query.apply(openDatabase());
    } finally {
      lock.readLock().unlock();
    }
  }

  /**
   * Applies the log entry at {@code index}. Must be called by a single thread with increasing
   * indexes.
   *
   * @throws IOException if the disk fails, in which case the node must stop
   */
  public Outcome apply(long term, long index, Transaction transaction) throws IOException {
    StateDatabase state = openDatabase();
    TransactionPlan plan = TransactionPlan.of(transaction, index, state);
    Applied position = Applied.newBuilder().setTerm(term).setIndex(index).setLayout(LAYOUT).build();
    try (WriteBatch batch = new WriteBatch()) {
      for (TransactionPlan.Change change : plan.changes()) {
        if (change.value() == null) {
          batch.delete(change.key());
        } else {
          batch.put(change.key(), StateDatabase.encode(index, change.value()));
        }
      }
      batch.put(StateKeys.APPLIED, StateDatabase.encode(index, position.toByteArray()));
      write(state, batch, touchesAccess(transaction));
      applied = position;
    } catch (RocksDBException e) {
      throw new IOException("cannot write Raft log entry " + index + " to " + folder, e);
    }
    watches.applied(transaction);
    journal.applied(index, plan.changes());
    return plan.outcome();
  }

  private void write(StateDatabase state, WriteBatch batch, boolean accessChanged)
      throws RocksDBException {
    lock.writeLock().lock();
    try {
      state.rocks().write(writeOptions, batch);
      if (accessChanged) {
        accessListeners.forEach(Runnable::run);
      }
    } finally {
      lock.writeLock().unlock();
    }
  }

  private static boolean touchesAccess(Transaction transaction) {
    byte[] marker = StateKeys.accessVersion(transaction.getTenant());
    return transaction.getMutationsList().stream()
        .anyMatch(m -> m.getKey().asReadOnlyByteBuffer().equals(ByteBuffer.wrap(marker)));
  }

  /** Atomically writes the whole state to the file {@code target}. */
  public void archive(Path target) throws IOException {
    Path copy = folder.resolveSibling(folder.getFileName() + ".checkpoint");
    FileTrees.delete(copy);
    try (Checkpoint checkpoint = Checkpoint.create(openDatabase().rocks())) {
      checkpoint.createCheckpoint(copy.toString());
      StateArchive.pack(copy, target);
    } catch (RocksDBException e) {
      throw new IOException("cannot create a checkpoint of " + folder, e);
    } finally {
      FileTrees.delete(copy);
    }
  }

  /** Replaces the whole state with the contents of an archive. */
  public void restore(Path archive) throws IOException {
    Path unpacked = folder.resolveSibling(folder.getFileName() + ".restore");
    FileTrees.delete(unpacked);
    StateArchive.unpack(archive, unpacked);
    lock.writeLock().lock();
    try {
      close();
      FileTrees.delete(folder);
      Files.move(unpacked, folder);
      StateDatabase restored = openDatabase(folder);
      database = restored;
      applied = positionOf(restored);
      journal.reset(applied.getIndex());
      accessListeners.forEach(Runnable::run);
    } finally {
      lock.writeLock().unlock();
    }
  }

  @Override
  public void close() {
    lock.writeLock().lock();
    try {
      if (database != null) {
        database.close();
        database = null;
      }
    } finally {
      lock.writeLock().unlock();
    }
  }

  private StateDatabase openDatabase() {
    StateDatabase open = database;
    if (open == null) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE, "this meta node has been stopped", "Try again shortly.");
    }
    return open;
  }

  private static StateDatabase openDatabase(Path folder) {
    try {
      return StateDatabase.open(folder);
    } catch (RocksDBException e) {
      if (e.getMessage() != null && e.getMessage().contains("lock")) {
        throw new WeirException(
            ErrorCode.DATA_FOLDER_IN_USE,
            "the meta state in " + folder + " is in use by another process",
            "Stop the process that uses the data directory, or choose another data directory.",
            e);
      }
      throw unusable(folder, e);
    }
  }

  private static Applied positionOf(StateDatabase state) {
    Versioned<byte[]> stored = state.find(StateKeys.APPLIED);
    try {
      Applied position =
          stored == null ? Applied.getDefaultInstance() : Applied.parseFrom(stored.value());
      if (position.getLayout() > LAYOUT) {
        state.close();
        throw new WeirException(
            ErrorCode.DATA_FOLDER_UNUSABLE,
            "the meta state was written by a later release (layout "
                + position.getLayout()
                + "; this release supports up to "
                + LAYOUT
                + ")",
            "Start the Weir release that wrote the meta state, or a later release.");
      }
      return position;
    } catch (InvalidProtocolBufferException e) {
      state.close();
      throw new WeirException(ErrorCode.DATA_FOLDER_UNUSABLE, "the meta state is corrupt", null, e);
    }
  }

  private static WeirException unusable(Path folder, Exception cause) {
    return new WeirException(
        ErrorCode.DATA_FOLDER_UNUSABLE,
        "the meta state in " + folder + " cannot be opened: " + cause.getMessage(),
        "Check that the data directory is writable and the disk is not full.",
        cause);
  }

  static {
    RocksDB.loadLibrary();
  }
}
