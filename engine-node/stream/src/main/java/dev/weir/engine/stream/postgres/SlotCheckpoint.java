package dev.weir.engine.stream.postgres;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.engine.stream.source.PostgresSettings.SourceTable;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PreconditionFailedException;
import dev.weir.storage.PutCondition;
import dev.weir.storage.StorageFailures;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The record of how far a slot may be confirmed, in the object store.
 *
 * <p>A table's own position moves only with its commits, while the slot must also advance when the
 * table is idle. The checkpoint is written before each confirmation, and states that the listed
 * tables have no changes between their positions and the confirmed one. A slot beyond it was moved
 * by something else. Writes are conditional, which fences an earlier reader of the same Stream. On
 * a store that ignores conditions, {@link CheckpointCopies} make its writes harmless.
 */
final class SlotCheckpoint {
  /** Loads and external engines have no access below {@code connections/}. */
  static final String KEY_PREFIX = "connections/slots/";

  private final ObjectStore store;
  private final String key;
  private final CheckpointCopies copies;
  private @Nullable Content content;
  private @Nullable ServerIdentity nextServer;
  private List<SourceTable> nextSources = List.of();
  private ReplayCheck.@Nullable Mark replayMark;
  private PutCondition condition = PutCondition.IF_ABSENT;

  /**
   * The stored form.
   *
   * @param server the system identifier of the PostgreSQL cluster
   * @param tables the replicated tables by the name of their source
   * @param timeline 0 in a checkpoint of an earlier release
   * @param sources all selected tables, including failed tables
   * @param replayMark null until the slot has been read
   */
  record Content(
      String server,
      long confirmed,
      Map<String, Target> tables,
      long timeline,
      List<ServerIdentity.Ancestor> history,
      List<SourceTable> sources,
      ReplayCheck.@Nullable Mark replayMark) {
    Content {
      history = history == null ? List.of() : history;
      sources = sources == null ? List.of() : sources;
    }
  }

  /** A target table and the position that it stores. */
  record Target(String uuid, String position) {
    static Target of(ReplicaTable table) {
      return new Target(table.uuid(), table.position().toString());
    }
  }

  private SlotCheckpoint(ObjectStore store, String slot) {
    this.store = store;
    this.key = KEY_PREFIX + slot;
    this.copies = new CheckpointCopies(store, key);
  }

  /** Reads the checkpoint of a slot, which does not have to exist. */
  static SlotCheckpoint load(ObjectStore store, String slot) {
    SlotCheckpoint checkpoint = new SlotCheckpoint(store, slot);
    try {
      Optional<ObjectInfo> object = store.head(checkpoint.key);
      if (object.isPresent()) {
        Content stored = read(store, checkpoint.key);
        Optional<String> copy = checkpoint.copies.findBeyond(stored.confirmed());
        checkpoint.content = copy.isPresent() ? read(store, copy.get()) : stored;
        checkpoint.replayMark = checkpoint.content.replayMark();
        checkpoint.condition = PutCondition.ifMatch(object.get().etag());
      }
      return checkpoint;
    } catch (IOException e) {
      throw StorageFailures.toWeirException("reading the checkpoint of the slot " + slot, e);
    }
  }

  private static Content read(ObjectStore store, String key) throws IOException {
    try (InputStream in = store.open(key, 0)) {
      return JsonMappers.LENIENT.readValue(in, Content.class);
    }
  }

  /** Returns the server of the stored positions; empty if the Stream has never reached one. */
  Optional<ServerIdentity> server() {
    return Optional.ofNullable(content)
        .map(stored -> new ServerIdentity(stored.server(), stored.timeline(), stored.history()));
  }

  List<SourceTable> sources() {
    return content == null ? List.of() : content.sources();
  }

  ReplayCheck.@Nullable Mark replayMark() {
    return replayMark;
  }

  /** Sets the mark that the following writes store. */
  void setReplayMark(ReplayCheck.Mark mark) {
    replayMark = mark;
  }

  /** Sets the verified server and the selected tables, which the following writes store. */
  void describe(ServerIdentity server, List<SourceTable> sources) {
    nextServer = server;
    nextSources = sources;
  }

  /** Returns whether the table was replicated when the slot was last confirmed. */
  boolean contains(ReplicaTable table) {
    return find(table.source()).filter(target -> target.uuid().equals(table.uuid())).isPresent();
  }

  /** Returns the target that a source had when the slot was last confirmed. */
  Optional<Target> find(SourceTable source) {
    return Optional.ofNullable(content)
        .map(stored -> stored.tables().get(SourceCatalog.displayName(source)));
  }

  /** Returns the position up to which the table is known to contain all changes. */
  long completeUntil(ReplicaTable table) {
    ReplicaPosition position = table.position();
    return content != null && find(table.source()).equals(Optional.of(Target.of(table)))
        ? Math.max(content.confirmed(), position.lsn())
        : position.lsn();
  }

  /** Records that the tables contain all changes before {@code confirmed}. */
  void write(long confirmed, Collection<ReplicaTable> tables) {
    Map<String, Target> targets = new HashMap<>();
    tables.forEach(
        table -> targets.put(SourceCatalog.displayName(table.source()), Target.of(table)));
    ServerIdentity server = Objects.requireNonNull(nextServer);
    Content next =
        new Content(
            server.systemId(),
            confirmed,
            targets,
            server.timeline(),
            server.history(),
            nextSources,
            replayMark);
    if (next.equals(content)) {
      return;
    }
    try {
      byte[] json = JsonMappers.LENIENT.writeValueAsBytes(next);
      condition = PutCondition.ifMatch(store.put(key, json, condition).etag());
      copies.write(confirmed, json);
      content = next;
    } catch (PreconditionFailedException e) {
      throw new WeirException(
          ErrorCode.COMMIT_CONFLICT, "another gateway has read from the Stream's slot", null, e);
    } catch (IOException e) {
      throw StorageFailures.toWeirException("writing the checkpoint " + key, e);
    }
  }

  void delete() {
    try {
      copies.deleteAll();
      store.delete(List.of(key));
    } catch (IOException e) {
      throw StorageFailures.toWeirException("deleting the checkpoint " + key, e);
    }
  }
}
