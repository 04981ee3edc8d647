package dev.weir.engine.stream.runner;

import dev.weir.contracts.error.WeirException;
import dev.weir.engine.stream.runner.StreamState.Failure;
import dev.weir.engine.stream.runner.StreamState.Phase;
import dev.weir.engine.stream.runner.StreamState.Totals;
import dev.weir.engine.stream.source.CommitListener;
import dev.weir.engine.stream.source.SourceProgress;
import dev.weir.engine.stream.source.StreamErrors;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Derives the state of one revision of a Stream from the events of its source. Thread-safe. */
final class StreamTracker implements CommitListener {
  /**
   * How long a retry that has committed nothing must last before the failure is cleared. A source
   * that connects and then fails at each commit would otherwise alternate between the phases.
   */
  private static final Duration RECOVERY_TIME = Duration.ofSeconds(15);

  /** These limits keep the state below the size of a record in meta. */
  private static final int OFFSETS_MAX = 200;

  private static final int WARNINGS_MAX = 10;

  private final StreamState initial;
  private final InstantSource clock;
  private final Runnable phaseChanged;
  private Phase phase;
  private @Nullable Failure failure;
  private @Nullable SourceProgress progress;
  private Totals totals;
  private @Nullable String releaseWarning;

  /** When the current attempt first reported progress; null if it has not. */
  private @Nullable Instant connectedSince;

  /**
   * @param initial the stored state. Its phase is retained, so that moving the Stream to another
   *     gateway does not change its status
   */
  StreamTracker(StreamState initial, InstantSource clock, Runnable phaseChanged) {
    this.initial = initial;
    this.clock = clock;
    this.phaseChanged = phaseChanged;
    this.phase = initial.phase();
    this.failure = initial.failure();
    this.progress = initial.progress();
    this.totals = initial.totals();
  }

  synchronized void report(SourceProgress report) {
    progress = report;
    connectedSince = connectedSince == null ? clock.instant() : connectedSince;
    if (failure == null || Long.valueOf(0).equals(report.lagRecords())) {
      markReading();
    }
  }

  @Override
  public synchronized void committed(long applied, long rejected, @Nullable String rejection) {
    if (applied > 0 || rejected > 0 || rejection != null) {
      totals =
          new Totals(
              totals.appliedRows() + applied,
              totals.rejectedRows() + rejected,
              rejection == null ? totals.lastRejection() : StreamState.abbreviate(rejection),
              clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
      markReading();
    }
  }

  synchronized void failed(WeirException error) {
    connectedSince = null;
    failure = Failure.of(error);
    if (phase == Phase.Dropping) {
      phaseChanged.run();
    } else {
      moveTo(StreamErrors.isTransient(error) ? Phase.Retrying : Phase.Failed);
    }
  }

  synchronized void suspended() {
    moveTo(Phase.Suspended);
  }

  /** Sets or clears the warning about an earlier epoch whose source is not released. */
  synchronized void warnOfRelease(@Nullable String warning) {
    releaseWarning = warning;
  }

  synchronized StreamState state() {
    if (failure != null
        && connectedSince != null
        && !clock.instant().isBefore(connectedSince.plus(RECOVERY_TIME))) {
      markReading();
    }
    return new StreamState(
        initial.id(),
        initial.revision(),
        phase,
        failure,
        progress == null ? null : limited(progress),
        totals);
  }

  private void markReading() {
    failure = null;
    moveTo(progress != null && progress.copying() ? Phase.Copying : Phase.Running);
  }

  private void moveTo(Phase next) {
    if (phase != next) {
      phase = next;
      phaseChanged.run();
    }
  }

  private SourceProgress limited(SourceProgress full) {
    List<String> warnings = new ArrayList<>();
    if (releaseWarning != null && !full.warnings().contains(releaseWarning)) {
      warnings.add(releaseWarning);
    }
    warnings.addAll(full.warnings());
    if (warnings.size() > WARNINGS_MAX) {
      int omitted = warnings.size() - WARNINGS_MAX + 1;
      warnings.subList(WARNINGS_MAX - 1, warnings.size()).clear();
      warnings.add(omitted + " more warnings are not shown.");
    }
    Map<String, String> offsets = new TreeMap<>();
    new TreeMap<>(full.offsets())
        .entrySet().stream().limit(OFFSETS_MAX).forEach(e -> offsets.put(e.getKey(), e.getValue()));
    if (offsets.size() < full.offsets().size()) {
      offsets.put("omitted", Integer.toString(full.offsets().size() - offsets.size()));
    }
    return new SourceProgress(
        full.copying(),
        full.lagSeconds(),
        full.lagRecords(),
        full.lagBytes(),
        offsets,
        warnings.stream().map(StreamState::abbreviate).toList());
  }
}
