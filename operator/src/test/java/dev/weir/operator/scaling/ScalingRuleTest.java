package dev.weir.operator.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.cluster.Autoscaling;
import dev.weir.crds.cluster.Standby;
import java.time.Duration;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScalingRuleTest {
  private static final Autoscaling SETTINGS = new Autoscaling(0, 4, 4, "10m", null, null);

  private static AggregateDemand demand(int queued, int running) {
    return new AggregateDemand(queued, running, Duration.ZERO, null, true);
  }

  private static AggregateDemand idle(Duration idle) {
    return new AggregateDemand(0, 0, idle, null, true);
  }

  private static int nodes(int now, AggregateDemand demand, @Nullable Integer peak) {
    return ScalingRule.decide(SETTINGS, now, demand, peak).nodes();
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0, 4, 1",
    "1, 1, 4, 2",
    "0, 1, 0, 1",
    "1, 12, 8, 4",
    "1, 500, 8, 4",
    "3, 0, 9, 3",
  })
  void shouldScaleUpImmediatelyToMatchDemand(int now, int queued, int running, int expected) {
    assertThat(nodes(now, demand(queued, running), null)).isEqualTo(expected);
  }

  @Test
  void shouldReportTheReasonForScalingUp() {
    assertThat(ScalingRule.decide(SETTINGS, 1, demand(12, 8), null).reason())
        .isEqualTo("8 queries running and 12 queued, target 4 per node");
    assertThat(ScalingRule.decide(SETTINGS, 1, demand(0, 4), null).reason()).isNull();
  }

  @Test
  void shouldScaleDownToThePeakOfTheWindow() {
    assertThat(nodes(4, demand(0, 1), 3)).isEqualTo(3);
    assertThat(nodes(4, demand(0, 1), 1)).isEqualTo(1);
    // A full window has not been observed yet.
    assertThat(nodes(4, demand(0, 1), null)).isEqualTo(4);
  }

  @Test
  void shouldSuspendOnlyAfterTheIdleTimeout() {
    assertThat(nodes(2, idle(Duration.ofMinutes(9)), 0)).isEqualTo(1);
    assertThat(nodes(1, idle(Duration.ofMinutes(9)), 0)).isEqualTo(1);
    assertThat(nodes(1, idle(Duration.ofMinutes(10)), 0)).isZero();
    assertThat(ScalingRule.decide(SETTINGS, 1, idle(Duration.ofMinutes(10)), 0).reason())
        .isEqualTo("idle for 10m");
  }

  @Test
  void shouldStaySuspendedUntilAQueryArrives() {
    // A gateway that has just started reports an idle time of zero.
    assertThat(nodes(0, idle(Duration.ZERO), 0)).isZero();
    assertThat(nodes(0, demand(1, 0), 0)).isEqualTo(1);
  }

  @Test
  void shouldNotScaleDownWhileAGatewayIsNotReporting() {
    AggregateDemand partly = new AggregateDemand(0, 0, Duration.ofHours(1), null, false);
    assertThat(nodes(3, partly, 0)).isEqualTo(3);
    assertThat(nodes(3, AggregateDemand.UNKNOWN, 0)).isEqualTo(3);
    // Scale up even if a gateway has not reported its demand.
    assertThat(nodes(1, new AggregateDemand(9, 0, Duration.ZERO, null, false), 0)).isEqualTo(3);
  }

  @Test
  void shouldRunActiveMinNodesUntilTheClusterIsSuspended() {
    Autoscaling three = new Autoscaling(0, 5, 1, "10m", 3, null);

    assertThat(ScalingRule.decide(three, 0, demand(0, 0), 0).nodes()).isZero();
    assertThat(ScalingRule.decide(three, 0, demand(1, 0), 0))
        .isEqualTo(
            new ScalingRule.Decision(
                3, "0 queries running and 1 queued, target 1 per node, activeMin 3"));
    assertThat(ScalingRule.decide(three, 3, demand(0, 4), 3).nodes()).isEqualTo(4);
    assertThat(ScalingRule.decide(three, 4, idle(Duration.ofMinutes(9)), 0).nodes()).isEqualTo(3);
    assertThat(ScalingRule.decide(three, 1, idle(Duration.ofMinutes(9)), 0).nodes()).isEqualTo(1);
    assertThat(ScalingRule.decide(three, 3, idle(Duration.ofMinutes(10)), 0).nodes()).isZero();
  }

  @Test
  void shouldRetainOneNodeBetweenStandbyAndSuspension() {
    Autoscaling standby = new Autoscaling(0, 5, 1, "10m", 3, new Standby("30s", null, null));
    AggregateDemand partly = new AggregateDemand(0, 0, Duration.ofMinutes(1), null, false);

    assertThat(ScalingRule.decide(standby, 3, idle(Duration.ofSeconds(29)), 0).nodes())
        .isEqualTo(3);
    assertThat(ScalingRule.decide(standby, 3, partly, 0).nodes()).isEqualTo(3);
    assertThat(ScalingRule.decide(standby, 3, idle(Duration.ofSeconds(30)), 3))
        .isEqualTo(new ScalingRule.Decision(1, "idle for 30s"));
    assertThat(ScalingRule.decide(standby, 1, idle(Duration.ofMinutes(9)), 0).nodes()).isEqualTo(1);
    assertThat(ScalingRule.decide(standby, 1, idle(Duration.ofMinutes(10)), 0).nodes()).isZero();
    assertThat(ScalingRule.decide(standby, 0, idle(Duration.ofMinutes(1)), 0).nodes()).isZero();
  }

  @Test
  void shouldRespectChangedBounds() {
    Autoscaling two = new Autoscaling(2, 3, 4, "10m", null, null);
    assertThat(ScalingRule.decide(two, 0, demand(0, 0), null).nodes()).isEqualTo(2);
    assertThat(ScalingRule.decide(two, 4, demand(99, 0), null).nodes()).isEqualTo(3);
    assertThat(ScalingRule.decide(two, 2, idle(Duration.ofHours(1)), 0).nodes()).isEqualTo(2);
  }

  @Property(seed = "1")
  void shouldStayWithinBoundsAndNeverRemoveANeededNode(
      @ForAll @IntRange(max = 40) int queued,
      @ForAll @IntRange(max = 40) int running,
      @ForAll @IntRange(max = 9) int now,
      @ForAll @IntRange(max = 9) int peak,
      @ForAll @IntRange(max = 2) int min,
      @ForAll @IntRange(min = 2, max = 9) int max,
      @ForAll @IntRange(min = 1, max = 8) int each) {
    Autoscaling settings = new Autoscaling(min, max, each, "1s", null, null);
    int nodes = ScalingRule.decide(settings, now, demand(queued, running), peak).nodes();

    assertThat(nodes).isBetween(min, max);
    assertThat(nodes).isGreaterThanOrEqualTo(Math.min(max, (queued + running + each - 1) / each));
  }
}
