package dev.weir.engine.stream.runner;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.stream.source.StreamErrors.Remedy;
import dev.weir.engine.stream.source.StreamSettings;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The stored definition of a Stream. It outlives DROP STREAM until the source has released its
 * resources, so that a restart or an outage leaks no replication slot. Immutable.
 *
 * @param owner the ID of the user who last changed the Stream
 * @param revision incremented by each statement that changes the Stream
 * @param current null if the Stream is being dropped
 * @param retired earlier epochs whose resources are not released yet
 */
record StreamDefinition(
    String name,
    String tenant,
    String owner,
    long revision,
    @Nullable Epoch current,
    List<Epoch> retired) {
  private static final int RETIRED_MAX = 5;

  /**
   * The period between the creation or resynchronization of a Stream and the next. Offsets and
   * replication slots belong to one epoch.
   *
   * @param installation identifies the warehouse that began the epoch; differs after a restore
   * @param connection the last settings with which PostgreSQL was reached; null if it never was, in
   *     which case no slot exists
   * @param halt the failure that stops the source until a user acts; null if there is none
   */
  record Epoch(
      String id,
      String installation,
      StreamSettings settings,
      @Nullable ConnectionSettings connection,
      @Nullable Halt halt) {
    static Epoch begin(StreamSettings settings, String installation) {
      UUID random = UUID.randomUUID();
      long bits = random.getMostSignificantBits() ^ random.getLeastSignificantBits();
      return new Epoch(HexFormat.of().toHexDigits(bits), installation, settings, null, null);
    }

    Epoch adoptedBy(String other) {
      return new Epoch(id, other, settings, connection, halt);
    }

    /** Returns the prefix of the table properties that hold the offsets. */
    String offsetPrefix() {
      return "weir.stream." + id + ".";
    }

    /** Returns the name of the replication slot, and of the publication that Weir manages. */
    String slot() {
      return "weir_" + id;
    }
  }

  /** A failure that is not retried. */
  record Halt(StreamState.Failure failure, Remedy remedy) {}

  /** Returns the state before the first CREATE STREAM. */
  static StreamDefinition absent(String name, Caller caller) {
    return new StreamDefinition(name, caller.tenant(), caller.id(), 0, null, List.of());
  }

  /**
   * Returns the definition with new settings, or this definition if nothing changes.
   *
   * @throws WeirException INVALID_RESOURCE if the offsets would not be valid for the new settings
   */
  StreamDefinition replace(StreamSettings settings, Caller caller, String installation) {
    if (current == null || !Objects.equals(current.settings().resync(), settings.resync())) {
      if (retired.size() >= RETIRED_MAX) {
        throw new WeirException(
            ErrorCode.IN_USE,
            "the stream " + name + " still has to release " + RETIRED_MAX + " earlier sources",
            "Run SHOW STREAMS for the cause, or give them up with DROP STREAM … FORCE.");
      }
      return next(caller, Epoch.begin(settings, installation), withCurrentRetired());
    }
    if (current.settings().equals(settings) && owner.equals(caller.id())) {
      return this;
    }
    if (!current.settings().sharesOffsetsWith(settings)) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          "the offsets of the stream " + name + " are not valid for another source or target",
          "Also set resync to a new value, which reads the source from the start.");
    }
    Halt halt =
        current.halt() != null && current.halt().remedy() == Remedy.RESYNC ? current.halt() : null;
    Epoch changed =
        new Epoch(current.id(), current.installation(), settings, current.connection(), halt);
    return next(caller, changed, retired);
  }

  /** Returns the definition of the Stream while it is being dropped. */
  StreamDefinition drop(Caller caller) {
    return current == null && owner.equals(caller.id())
        ? this
        : next(caller, null, withCurrentRetired());
  }

  /** Records the connection that works, unless the epoch has ended. */
  StreamDefinition connected(String id, ConnectionSettings connection) {
    if (current == null || !current.id().equals(id)) {
      return this;
    }
    Epoch reached =
        new Epoch(id, current.installation(), current.settings(), connection, current.halt());
    return new StreamDefinition(name, tenant, owner, revision, reached, retired);
  }

  /** Records the failure of a source that ran under {@code ran}, unless it was remedied since. */
  StreamDefinition halted(StreamDefinition ran, Halt halt) {
    if (current == null
        || !current.id().equals(ran.latest().id())
        || (halt.remedy() == Remedy.CHANGE && revision != ran.revision)) {
      return this;
    }
    Epoch halted =
        new Epoch(
            current.id(), current.installation(), current.settings(), current.connection(), halt);
    return new StreamDefinition(name, tenant, owner, revision, halted, retired);
  }

  /** Returns whether the current replication slot belongs to another installation. */
  boolean hasForeignSlot(String installation) {
    return current != null
        && current.settings().postgres() != null
        && !current.installation().equals(installation);
  }

  /** Returns the definition with which an installation reads and drops the current slot. */
  StreamDefinition adoptSlot(Caller caller, String installation) {
    return hasForeignSlot(installation)
        ? next(caller, latest().adoptedBy(installation), retired)
        : this;
  }

  /** Returns a stored definition without the load options that have been removed since. */
  StreamDefinition withMigratedOptions() {
    if (current == null) {
      return this;
    }
    StreamSettings settings = current.settings().withMigratedOptions();
    Epoch migrated =
        new Epoch(
            current.id(), current.installation(), settings, current.connection(), current.halt());
    return new StreamDefinition(name, tenant, owner, revision, migrated, retired);
  }

  StreamDefinition released(String id) {
    List<Epoch> remaining = retired.stream().filter(epoch -> !epoch.id().equals(id)).toList();
    return new StreamDefinition(name, tenant, owner, revision, current, remaining);
  }

  /** Returns the current epoch, or the last one if the Stream is being dropped. */
  Epoch latest() {
    return current == null ? retired.getLast() : current;
  }

  private List<Epoch> withCurrentRetired() {
    List<Epoch> all = new ArrayList<>(retired);
    if (current != null) {
      all.add(current);
    }
    return List.copyOf(all);
  }

  private StreamDefinition next(Caller caller, @Nullable Epoch epoch, List<Epoch> earlier) {
    return new StreamDefinition(name, tenant, caller.id(), revision + 1, epoch, earlier);
  }
}
