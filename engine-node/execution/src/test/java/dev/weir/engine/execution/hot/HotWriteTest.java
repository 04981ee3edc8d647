package dev.weir.engine.execution.hot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.engine.execution.duckdb.DuckEngine;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HotWriteTest {
  @Test
  void shouldRollBackWhenItsThreadIsInterrupted(@TempDir Path folder) {
    HotWrite write = new HotWrite(Duration.ZERO);
    HotWrite.Body slow =
        () -> {
          write.execute("CREATE TABLE partial_rows (n UBIGINT)");
          Thread.currentThread().interrupt();
          write.execute("INSERT INTO partial_rows SELECT max(hash(range)) FROM range(20000000000)");
          throw new AssertionError("the write was not cancelled");
        };
    try (DuckEngine engine =
        DuckEngine.start(EngineConfig.defaults(folder, 2, 64L << 20), List.of())) {
      assertThatThrownBy(() -> write.commit(engine, slow))
          .isInstanceOf(CancellationException.class);

      assertThat(Thread.interrupted()).isTrue();
      assertThat(engine.borrowedCount()).isZero();
      assertThatThrownBy(() -> engine.runPooled("FROM partial_rows"))
          .isInstanceOf(SQLException.class)
          .hasMessageContaining("does not exist");
    }
  }
}
