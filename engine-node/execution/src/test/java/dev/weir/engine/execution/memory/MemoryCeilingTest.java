package dev.weir.engine.execution.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class MemoryCeilingTest {
  private static final long MIB = 1L << 20;

  /** Its ceiling is 900 MiB. */
  private final MemoryCeiling pod = new MemoryCeiling(1000 * MIB, 450 * MIB);

  private static MemoryUsage usage(long resident, long mapped) {
    return new MemoryUsage(resident * MIB, mapped * MIB, 100 * MIB);
  }

  @Test
  void shouldLeaveAReserveInTheContainer() {
    assertThat(pod.headroom(usage(300, 900))).isEqualTo(600 * MIB);
    assertThat(pod.admit(601 * MIB, usage(300, 900), 0)).isFalse();
    assertThat(pod.admit(600 * MIB, usage(300, 900), 0)).isTrue();
  }

  @Test
  void shouldFollowTheSqlMemoryOnALargeMachine() {
    assertThat(new MemoryCeiling(64_000 * MIB, 1000 * MIB).headroom(usage(300, 900)))
        .isEqualTo((100 + 1000 + 768 - 300) * MIB);
    assertThat(new MemoryCeiling(64_000 * MIB, 8000 * MIB).headroom(usage(300, 900)))
        .isEqualTo((100 + 12_000 - 300) * MIB);
  }

  @Test
  void shouldCountAGrantedMappingOnceWhileItIsFilled() {
    assertThat(pod.admit(400 * MIB, usage(300, 900), 0)).isTrue();

    assertThat(pod.admit(400 * MIB, usage(310, 1300), 1)).isFalse();
    assertThat(pod.admit(150 * MIB, usage(600, 1300), 2)).isTrue();
  }

  @Test
  void shouldForgetAMappingThatWasFreed() {
    for (int i = 0; i < 5; i++) {
      assertThat(pod.admit(400 * MIB, usage(300, 900), i)).isTrue();
    }
  }

  @Test
  void shouldForgetAMappingThatIsNeverFilled() {
    assertThat(pod.admit(400 * MIB, usage(300, 900), 0)).isTrue();

    assertThat(pod.admit(400 * MIB, usage(300, 1300), Duration.ofSeconds(4).toNanos())).isTrue();
  }
}
