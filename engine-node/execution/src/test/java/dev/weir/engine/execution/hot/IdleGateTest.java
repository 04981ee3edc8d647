package dev.weir.engine.execution.hot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.execution.duckdb.IdleGate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdleGateTest {
  @Test
  void shouldAdmitOneJobAfterAQuietPeriod() {
    IdleGate gate = new IdleGate();
    gate.operationStarted();
    assertThat(gate.tryEnter(Duration.ZERO, () -> {})).isNull();
    gate.operationFinished();

    assertThat(gate.tryEnter(Duration.ofHours(1), () -> {})).isNull();
    assertThat(gate.tryEnter(Duration.ZERO, () -> {})).isNotNull();
    assertThat(gate.tryEnter(Duration.ZERO, () -> {})).isNull();
  }

  @Test
  void shouldCancelARunningWriteWhenAStatementArrives(@TempDir Path folder) {
    HotWrite write = new HotWrite(Duration.ZERO);
    try (DuckEngine engine =
            DuckEngine.start(EngineConfig.defaults(folder, 2, 64L << 20), List.of());
        ScheduledExecutorService statements = Executors.newSingleThreadScheduledExecutor();
        IdleGate.Permit permit =
            engine.budget().idleGate().tryEnter(Duration.ZERO, write::cancel)) {
      HotWrite.Body slow =
          () -> {
            var unused =
                statements.scheduleWithFixedDelay(
                    () -> engine.budget().claim(null).close(), 50, 50, TimeUnit.MILLISECONDS);
            write.execute("CREATE TABLE t AS SELECT max(hash(range)) FROM range(20000000000)");
            throw new AssertionError("the write was not cancelled");
          };

      assertThatThrownBy(() -> write.commit(engine, slow))
          .isInstanceOf(CancellationException.class);
      assertThat(engine.borrowedCount()).isZero();
    }
  }
}
