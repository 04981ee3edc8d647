package dev.weir.bench.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ViewTimesTest {
  @Test
  void shouldTakeTheMedianOfViewsSevenToTwelve() {
    ViewTimes times = new ViewTimes();
    LongStream.of(1, 1, 1, 1, 1, 1, 900, 10, 40, 20, 30, 50).forEach(times::add);

    assertThat(times.median().value()).isEqualTo(35);
  }
}
