package dev.weir.engine.cache.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.engine.cache.file.ScanWindow.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ScanWindowTest {
  private static final Runnable NEVER_CANCELLED = () -> {};

  private final List<String> events = new ArrayList<>();
  private final ScanWindow window =
      new ScanWindow(
          100,
          new ScanWindow.Overflow() {
            @Override
            public void borrow(long bytes, long totalBytes) {
              events.add("borrow " + bytes);
            }

            @Override
            public void restore(long bytes) {
              events.add("restore " + bytes);
            }
          });

  private Slot reclaimable(Slot slot) {
    slot.reclaimWith(
        () -> {
          events.add("reclaim " + slot.name());
          slot.release();
        });
    return slot;
  }

  @Test
  void shouldReclaimSectionsThatWereFetchedAheadBeforeOpenOnes() throws InterruptedException {
    reclaimable(window.reserve("open", 30, NEVER_CANCELLED));
    Slot next = reclaimable(window.reserveAhead("next", 20));
    reclaimable(window.reserveAhead("later", 20));
    assertThat(window.reserveAhead("too-far", 20)).isNull();

    window.reserve("large", 90, NEVER_CANCELLED);

    assertThat(events).containsExactly("reclaim later-0", "reclaim next-0", "reclaim open-0");
    assertThat(next.claim()).isFalse();
  }

  @Test
  void shouldWaitForAClaimedSlotUntilCancelled() {
    assertThat(reclaimable(window.reserveAhead("claimed", 60)).claim()).isTrue();
    AtomicInteger checks = new AtomicInteger();
    Runnable cancelsLater =
        () -> {
          if (checks.incrementAndGet() > 1) {
            throw new CancellationException();
          }
        };

    assertThatThrownBy(() -> window.reserve("waiting", 60, cancelsLater))
        .isInstanceOf(CancellationException.class);

    assertThat(events).isEmpty();
    assertThat(window.reserveAhead("claimed", 10).name()).isEqualTo("claimed-1");
  }

  @Test
  void shouldBorrowSpaceForARowGroupThatExceedsTheWindow() throws InterruptedException {
    reclaimable(window.reserve("open", 10, NEVER_CANCELLED));

    Slot huge = window.reserve("huge", 250, NEVER_CANCELLED);
    huge.release();
    huge.release();

    assertThat(events).containsExactly("reclaim open-0", "borrow 150", "restore 150");
  }
}
