package dev.weir.engine.testing;

import dev.weir.contracts.error.Warning;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.engine.analyzer.command.AccessCommand;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.WarehouseCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.sql.StatementPart;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/**
 * A command runner that supports a single statement, {@code WAIT}, which blocks until it is
 * cancelled or released.
 */
public final class TestingCommands implements CommandRunner {
  private final CountDownLatch started = new CountDownLatch(1);
  private final CountDownLatch released = new CountDownLatch(1);

  /** Blocks until a WAIT is running. */
  public void awaitStart() throws InterruptedException {
    started.await();
  }

  public void release() {
    released.countDown();
  }

  @Override
  public Optional<Command> parse(String sql, Consumer<StatementPart> parts) {
    return sql.equals("WAIT")
        ? Optional.of(new AccessCommand.DropRole("waiting", true))
        : Optional.empty();
  }

  @Override
  public List<String> parameterTypes(Command command, QueryContext context) {
    return List.of();
  }

  @Override
  public boolean supportsBatch(Command command) {
    return false;
  }

  @Override
  public CommandResult run(WarehouseCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    started.countDown();
    progress.report(7, 70, 50);
    released.await();
    return new CommandResult(
        List.of(
            new ResultColumn("count", "BIGINT", false), new ResultColumn("name", "VARCHAR", true)),
        List.of(List.of(7L, "é"), java.util.Arrays.asList(8L, null)),
        7);
  }

  @Override
  public void applyBacklogs(
      Descriptor statement, QueryContext context, Consumer<Warning> warnings) {}
}
