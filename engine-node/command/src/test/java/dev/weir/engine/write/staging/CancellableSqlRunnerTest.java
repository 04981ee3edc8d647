package dev.weir.engine.write.staging;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.write.TestingStatements;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.Semaphore;
import org.duckdb.DuckDBConnection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CancellableSqlRunnerTest {
  @Test
  void shouldStopAStatementThatExceedsALimit() throws Exception {
    var full = new WeirException(ErrorCode.DISK_FULL, "the disk is full", "Free some space.");
    var runner =
        new CancellableSqlRunner(
            TestingStatements.context(TestingStatements.ADMIN, ""),
            (_, _, _) -> {},
            () -> {
              throw full;
            });

    try (var duck = (DuckDBConnection) DriverManager.getConnection("jdbc:duckdb:")) {
      assertThatThrownBy(() -> runner.execute(duck, "SELECT sum(range) FROM range(1000000000000)"))
          .isSameAs(full);
    }
  }

  /** The driver closes a statement that fails before it throws the error. */
  @Test
  void shouldReportTheErrorOfAStatementThatIsPolledAfterItHasClosed() throws Exception {
    var polls = new Semaphore(0);
    var failure = new SQLException("Conversion Error");
    var runner =
        new CancellableSqlRunner(
            TestingStatements.context(TestingStatements.ADMIN, ""),
            (_, _, _) -> {},
            polls::release);
    CancellableSqlRunner.Reader<Void> failing =
        rows -> {
          rows.getStatement().close();
          polls.drainPermits();
          // The first poll may have begun before the statement was closed.
          polls.acquireUninterruptibly(2);
          throw failure;
        };

    try (var duck = (DuckDBConnection) DriverManager.getConnection("jdbc:duckdb:")) {
      assertThatThrownBy(() -> runner.query(duck, "SELECT 1", failing)).isSameAs(failure);
    }
  }
}
