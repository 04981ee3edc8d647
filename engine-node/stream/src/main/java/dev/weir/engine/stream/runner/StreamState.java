package dev.weir.engine.stream.runner;

import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.stream.source.SourceProgress;
import org.jspecify.annotations.Nullable;

/**
 * The state of a Stream as its runner last stored it.
 *
 * @param id the epoch that the state describes
 * @param revision the revision of the definition that the state describes
 * @param failure the cause of the phases Retrying and Failed, or of a delayed drop
 * @param progress the source's last report; null before the first
 */
record StreamState(
    String id,
    long revision,
    Phase phase,
    @Nullable Failure failure,
    @Nullable SourceProgress progress,
    Totals totals) {
  private static final int TEXT_LENGTH_MAX = 1_000;

  /** The phases, named as users see them. */
  enum Phase {
    Starting,
    Copying,
    Running,
    Retrying,
    Failed,
    Suspended,
    Dropping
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
      return new StreamState(epoch.id(), definition.revision(), phase, null, null, Totals.NONE);
    }
    return stored.revision == definition.revision()
        ? stored
        : new StreamState(
            epoch.id(), definition.revision(), phase, null, stored.progress, stored.totals);
  }

  /** Returns whether the source is being read, so that its lag is known. */
  boolean reading() {
    return phase == Phase.Copying || phase == Phase.Running;
  }

  static String abbreviate(String text) {
    return Excerpts.of(text, TEXT_LENGTH_MAX);
  }
}
