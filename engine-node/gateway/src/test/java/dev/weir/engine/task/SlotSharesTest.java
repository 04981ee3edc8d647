package dev.weir.engine.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.task.SlotShares.Capacity;
import dev.weir.engine.task.SlotShares.Holder;
import org.junit.jupiter.api.Test;

class SlotSharesTest {
  private static final Holder ADA = new Holder("ada", false);
  private static final Holder BOB = new Holder("bob", false);
  private static final Holder JOBS = new Holder("ada", true);
  private static final Capacity TWO_NODES = new Capacity(8, 2);
  private static final long SUSTAINED = SlotShares.SUSTAINED.toNanos();

  private final SlotShares shares = new SlotShares();

  @Test
  void shouldGiveALonePrincipalAllSlotsAndOthersABurstSlotOfEachNode() {
    assertThat(takeAll(ADA, 0)).isEqualTo(8);

    assertThat(takeAll(new Holder("bob", true), 0)).as("background work").isZero();
    assertThat(takeAll(BOB, 0)).isEqualTo(1);
    assertThat(takeAll(new Holder("eve", false), 0)).isEqualTo(1);
    assertThat(takeAll(new Holder("sam", false), 0)).isZero();
  }

  @Test
  void shouldGiveABurstSlotToAUserWhoseBackgroundWorkHoldsAllSlots() {
    assertThat(takeAll(JOBS, 0)).isEqualTo(8);

    assertThat(takeAll(ADA, 0)).isEqualTo(1);
  }

  @Test
  void shouldHalveASustainedLoadOnlyWhileAnotherPrincipalIsActive() {
    shares.take(ADA, TWO_NODES, 0);
    shares.take(BOB, TWO_NODES, SUSTAINED);
    shares.release(BOB, false);

    assertThat(takeAll(ADA, SUSTAINED)).isEqualTo(3);
    assertThat(takeAll(ADA, SUSTAINED + SlotShares.ACTIVE.toNanos())).isEqualTo(4);
  }

  @Test
  void shouldNotHalveAShortLoadSuchAsTheChartsOfADashboard() {
    shares.take(BOB, TWO_NODES, 0);
    shares.release(BOB, false);

    assertThat(takeAll(ADA, SUSTAINED)).isEqualTo(8);
  }

  @Test
  void shouldNotHalveALoadForBackgroundWork() {
    shares.take(ADA, TWO_NODES, 0);
    shares.take(JOBS, TWO_NODES, SUSTAINED);
    shares.release(JOBS, false);

    assertThat(takeAll(ADA, SUSTAINED)).isEqualTo(7);
  }

  private int takeAll(Holder holder, long nowNanos) {
    int taken = 0;
    while (shares.admits(holder, TWO_NODES, nowNanos)) {
      shares.take(holder, TWO_NODES, nowNanos);
      taken++;
    }
    return taken;
  }
}
