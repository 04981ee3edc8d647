package dev.weir.engine.stream.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class BatchMemoryTest {
  @Test
  void shouldLetOneBatchAtATimeExceedTheLimit() {
    BatchMemory memory = new BatchMemory(100, Duration.ZERO);
    BatchMemory.Reservation first = memory.open();
    BatchMemory.Reservation second = memory.open();
    first.grow(60);
    second.grow(60);
    second.grow(1_000);

    assertThatThrownBy(() -> first.grow(1))
        .isInstanceOfSatisfying(
            WeirException.class,
            failure -> assertThat(failure.code()).isEqualTo(ErrorCode.BACKLOG_FULL));

    second.close();
    first.grow(1_000);
    assertThatThrownBy(() -> memory.open().grow(1)).isInstanceOf(WeirException.class);
  }
}
