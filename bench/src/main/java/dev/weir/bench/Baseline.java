package dev.weir.bench;

import dev.weir.bench.weir.WeirInstance;
import dev.weir.contracts.error.Excerpts;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part that the commit given with {@code --baseline} takes in a measurement. Its steps do
 * nothing in a run without a baseline, and after a step has failed: an earlier commit may lack a
 * feature, which is reported and does not fail the benchmark. Not thread-safe.
 */
public final class Baseline {
  /** The default targets leave 10% for noise; a result beyond them is a regression. */
  private static final Target DURATION_TARGET = Target.atMost(1.1);

  private static final Target RATE_TARGET = Target.atLeast(0.9);
  private static final int REASON_LENGTH_MAX = 80;

  private final BenchReport report;
  private final @Nullable WeirInstance weir;
  private @Nullable String failure;

  Baseline(BenchReport report, @Nullable WeirInstance weir) {
    this.report = report;
    this.weir = weir;
  }

  /** An operation on one build of Weir. */
  public interface Step {
    void run(WeirInstance weir) throws Exception;
  }

  /** An operation on one build of Weir that returns its own duration in nanoseconds. */
  public interface TimedStep {
    long measure(WeirInstance weir) throws Exception;
  }

  /** Returns whether the run has a baseline. */
  public boolean exists() {
    return weir != null;
  }

  /** Runs a step on the baseline. */
  public void run(Step step) throws InterruptedException {
    if (weir == null || failure != null) {
      return;
    }
    try {
      step.run(weir);
    } catch (InterruptedException interrupted) {
      throw interrupted;
    } catch (Exception e) {
      String message = e.getMessage() == null ? e.toString() : e.getMessage();
      report.progress("baseline " + weir.build().name() + " failed: " + message);
      String line = message.lines().findFirst().orElse("");
      failure = Excerpts.of(line, REASON_LENGTH_MAX);
    }
  }

  /** Returns a contender that runs the step on the baseline. */
  public InterleavedTimer.Contender contender(Step step) {
    return () -> run(step);
  }

  /** Returns a probe that runs the step on the baseline. */
  public InterleavedTimer.Probe probe(TimedStep step) {
    return () -> {
      long[] nanos = {0};
      run(instance -> nanos[0] = step.measure(instance));
      return nanos[0];
    };
  }

  /** Adds the ratio to the baseline to the report, if the run has a baseline. */
  public void compare(String what, Quantity current, Quantity earlier) {
    if (weir != null) {
      report(what, current, earlier, Map.of());
    }
  }

  /**
   * Reports a measurement that has no other peer: as a ratio to the baseline, or else alone.
   *
   * @param targets targets that replace the default for certain baselines, by abbreviated commit
   */
  public void report(String what, Quantity current, Quantity earlier, Map<String, Target> targets) {
    if (weir == null) {
      report.add(BenchResult.info(what, current.text()));
      return;
    }
    String name = weir.build().name();
    if (failure != null) {
      String peer = name + " cannot run this: " + failure;
      report.add(
          new BenchResult(what, current.text(), peer, "", "", BenchResult.Verdict.NOT_MEASURED));
      return;
    }
    Target target =
        targets.entrySet().stream()
            .filter(entry -> name.startsWith(entry.getKey()))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse(current.rate() ? RATE_TARGET : DURATION_TARGET);
    report.add(BenchResult.ratio(what, current, name, earlier, target));
  }
}
