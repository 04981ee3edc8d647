package dev.weir.operator.compute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.cluster.ClusterUsage;
import dev.weir.operator.compute.PodTime.LivePod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PodTimeTest {
  private static final LivePod FIRST = new LivePod(1000, 2000, false);

  private static Instant at(long second) {
    return Instant.ofEpochSecond(second);
  }

  private static ClusterUsage counted(List<LivePod> pods, long second) {
    return PodTime.advance(PodTime.begin(pods, at(second)), pods, false, Instant.EPOCH, at(second));
  }

  @Test
  void shouldWeighStandbyByItsLoweredRequests() {
    List<LivePod> lowered = List.of(new LivePod(1000, 50, false));
    ClusterUsage running = counted(List.of(FIRST), 1005);
    assertThat(PodTime.hasChanged(running, List.of(FIRST))).isFalse();
    assertThat(PodTime.hasChanged(running, lowered)).isTrue();

    ClusterUsage entered = PodTime.advance(running, lowered, false, at(1090), at(1100));
    assertThat(PodTime.advance(entered, lowered, true, at(1100), at(1300)))
        .extracting(
            ClusterUsage::podSeconds, ClusterUsage::standbyPodSeconds, ClusterUsage::coreSeconds)
        .containsExactly(300L, 200L, 210.0);
  }

  @Test
  void shouldCountTheDowntimeOfTheOperatorAndLabelItsEstimates() {
    ClusterUsage stored = counted(List.of(FIRST, FIRST, FIRST), 1000);

    // One pod survived, one was replaced after 100 seconds, and one ended at an unknown time.
    assertThat(
            PodTime.advance(
                stored,
                List.of(FIRST, new LivePod(1100, 2000, false)),
                false,
                Instant.EPOCH,
                at(2000)))
        .extracting(ClusterUsage::podSeconds, ClusterUsage::estimatedPodSeconds)
        .containsExactly(2500L, 600L);
  }

  @Test
  void shouldNotCountBackwardsOrBeforeAnUpgrade() {
    ClusterUsage stored = counted(List.of(FIRST), 900_000);

    assertThat(stored.podSeconds()).isEqualTo(PodTime.INTERVAL.toSeconds());
    assertThat(PodTime.advance(stored, List.of(FIRST), false, at(0), at(800_000)))
        .isEqualTo(stored);
  }

  @Test
  void shouldStayWithinTwoPercentOfTheLifetimesOfPods() {
    Random random = new Random(7);
    List<LivePod> pods = new ArrayList<>(List.of(FIRST));
    ClusterUsage usage = counted(pods, 1000);
    Instant lastSeen = Instant.EPOCH;
    long actual = 0;
    for (long second = 1001; second <= 90_000; second++) {
      actual += pods.size();
      pods.removeIf(pod -> random.nextInt(300) == 0);
      if (random.nextInt(200) == 0) {
        pods.add(new LivePod(second, 2000, false));
      }
      boolean operatorDown = second % 10_000 > 9_880;
      if (operatorDown) {
        lastSeen = Instant.EPOCH;
      } else if (second % 2 == 0) {
        if (second % 60 == 0 || PodTime.hasChanged(usage, pods)) {
          usage = PodTime.advance(usage, pods, false, lastSeen, at(second));
        }
        lastSeen = at(second);
      }
    }

    assertThat((double) usage.podSeconds() / actual).isBetween(0.98, 1.02);
    assertThat(usage.coreSeconds()).isEqualTo(2.0 * usage.podSeconds());
  }
}
