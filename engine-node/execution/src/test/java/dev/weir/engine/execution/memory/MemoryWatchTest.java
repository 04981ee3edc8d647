package dev.weir.engine.execution.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryWatchTest {
  private final List<Object> events = new ArrayList<>();
  private final MemoryWatch watch = new MemoryWatch(closed -> {}, events::add);

  private void grow(boolean first, boolean explained) {
    watch.memoryGrew(first, explained);
    watch.deliverInterrupt();
  }

  @Test
  void shouldSuspectAQueryUntilItStops() {
    watch.permitInterrupt(() -> events.add("interrupt"), () -> MemoryWatch.Output.NONE);

    grow(true, false);
    grow(false, true);
    watch.close();
    grow(false, false);

    assertThat(events).containsExactly(true, "interrupt", "interrupt", false);
  }

  @Test
  void shouldSpareAQueryWhileAnotherExplainsTheGrowth() {
    watch.permitInterrupt(() -> events.add("interrupt"), () -> MemoryWatch.Output.NONE);

    grow(false, true);

    assertThat(events).isEmpty();
  }

  @Test
  void shouldInterruptAQueryWithOutputLast() {
    watch.permitInterrupt(() -> events.add("interrupt"), () -> MemoryWatch.Output.STARTED);

    grow(true, false);
    grow(false, true);
    assertThat(events).containsExactly(true, false);

    grow(false, false);
    assertThat(events).containsExactly(true, false, true, "interrupt");
  }

  @Test
  void shouldIgnoreAQueryThatWaitsForItsReader() {
    watch.permitInterrupt(() -> events.add("interrupt"), () -> MemoryWatch.Output.SENDING);

    grow(true, false);
    grow(false, false);

    assertThat(events).isEmpty();
    assertThat(watch.explainsGrowth()).isFalse();
  }

  @Test
  void shouldSuspectAWriteOnlyWhileMemoryIsShort() {
    grow(true, false);
    watch.memoryRecovered();

    assertThat(events).containsExactly(true, false);
    assertThat(watch.isInterrupted()).isFalse();
  }
}
