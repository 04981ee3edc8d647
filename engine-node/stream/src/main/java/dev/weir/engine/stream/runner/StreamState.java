package dev.weir.engine.stream.runner;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.StreamRecordKinds;
import dev.weir.engine.stream.source.SourceProgress;
import dev.weir.engine.stream.source.TableProgress;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of a Stream as its runner last stored it.
 *
 * @param id the epoch that the state describes
 * @param revision the revision of the definition that the state describes
 * @param failure the cause of the phases Retrying and Failed, or of a delayed drop
 * @param progress the source's last report; null before the first
 * @param tableCount the number of tables in that report, of which {@code progress} may omit some
 * @param failedTables the number of them that have failed
 * @param staleSinceMillis the time from which the targets may lack changes, while the source is not
 *     being read; otherwise null. Unlike a lag, it need not be stored again as time passes
 */
record StreamState(
    String id,
    long revision,
    Phase phase,
    @Nullable Failure failure,
    @Nullable SourceProgress progress,
    Totals totals,
    int tableCount,
    int failedTables,
    @JsonProperty(StreamRecordKinds.STALE_SINCE) @Nullable Long staleSinceMillis) {
  private static final int TEXT_LENGTH_MAX = 1_000;

  /** The phases, named as users see them. */
  enum Phase {
    Starting,
    Copying,
    Running,
    Degraded,
    Retrying,
    Failed,
    Suspended,
    Dropping;

    boolean isReading() {
      return this == Copying || this == Running || this == Degraded;
    }
  }

  /** An error with its next step. */
  record Failure(String code, String message, @Nullable String hint) {
    static Failure of(WeirException error) {
      return new Failure(
          error.code().name(), abbreviate(String.valueOf(error.getMessage())), error.hint());
    }
  }

  /**
   * The totals of an epoch.
   *
   * @param lastCommitTime in RFC 3339 format
   */
  record Totals(
      long appliedRows,
      long rejectedRows,
      @Nullable String lastRejection,
      @Nullable String lastCommitTime) {
    static final Totals NONE = new Totals(0, 0, null, null);
  }

  /**
   * Returns the state of a definition. If the runner has not seen this revision yet, only the
   * position and totals of the stored state still apply.
   */
  static StreamState of(StreamDefinition definition, @Nullable StreamState stored) {
    StreamDefinition.Epoch epoch = definition.latest();
    Phase phase = definition.current() == null ? Phase.Dropping : Phase.Starting;
    if (stored == null || !stored.id.equals(epoch.id())) {
      return new StreamState(
          epoch.id(), definition.revision(), phase, null, null, Totals.NONE, 0, 0, null);
    }
    return stored.revision == definition.revision()
        ? stored
        : new StreamState(
            epoch.id(),
            definition.revision(),
            phase,
            null,
            stored.progress,
            stored.totals,
            stored.tableCount,
            stored.failedTables,
            stored.staleSinceMillis);
  }

  /** Returns this state with only its position and totals. */
  StreamState starting() {
    return new StreamState(
        id,
        revision,
        Phase.Starting,
        null,
        progress,
        totals,
        tableCount,
        failedTables,
        staleSinceMillis);
  }

  /**
   * Returns the lag, which is an upper bound if the source is not being read. Null if a user has
   * stopped the Stream, or no runner has seen it yet.
   */
  @Nullable Long lagSeconds(Instant now) {
    if (reading()) {
      return progress == null ? null : progress.lagSeconds();
    }
    return staleSinceMillis == null || phase == Phase.Suspended || phase == Phase.Dropping
        ? null
        : Math.max(0, Instant.ofEpochMilli(staleSinceMillis).until(now).toSeconds());
  }

  /** Returns whether the tables of the last report describe the present. */
  boolean describesTables() {
    return reading() || (phase == Phase.Failed && failedTables == tableCount);
  }

  /** Returns whether the source is being read. */
  boolean reading() {
    return phase.isReading();
  }

  /** Returns the failure of the Stream, or else of its first failed table; null if all is well. */
  @Nullable Failure problem() {
    if (phase != Phase.Degraded || progress == null) {
      return failure;
    }
    TableProgress first = progress.tables().getFirst();
    return new Failure(
        String.valueOf(first.errorCode()),
        "%s of %s tables failed; %s: %s"
            .formatted(failedTables, tableCount, first.source(), first.error()),
        first.hint());
  }

  static String abbreviate(String text) {
    return Excerpts.of(text, TEXT_LENGTH_MAX);
  }
}
