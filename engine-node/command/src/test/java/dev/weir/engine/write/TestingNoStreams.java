package dev.weir.engine.write;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.v1.LogStatus;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.StreamCommand;
import dev.weir.engine.command.Backlogs;
import dev.weir.engine.command.CommandDispatcher;
import dev.weir.engine.command.StreamCommands;
import dev.weir.engine.command.ddl.DynamicTableHandler;
import dev.weir.engine.session.QueryContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.catalog.TableIdentifier;

/** The stream module of a warehouse without backlogs, streams and dynamic tables. */
public final class TestingNoStreams implements Backlogs, StreamCommands, DynamicTableHandler {
  private TestingNoStreams() {}

  public static CommandDispatcher.StreamHandlers handlers() {
    TestingNoStreams none = new TestingNoStreams();
    return new CommandDispatcher.StreamHandlers(none, none, none);
  }

  @Override
  public List<LogStatus> list() {
    return List.of();
  }

  @Override
  public boolean apply(LogStatus log, Duration timeout) {
    return true;
  }

  @Override
  public void check(StreamCommand command, Caller caller) {}

  @Override
  public CommandOutput run(StreamCommand command, Caller caller, Progress progress) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CommandOutput run(DynamicTableCommand command, QueryContext context, Progress progress) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Optional<String> findCreateStatement(Relation relation) {
    return Optional.empty();
  }

  @Override
  public void requireDynamic(Relation relation) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void checkOptions(Relation relation, Map<String, String> options) {}

  @Override
  public Runnable prepareRename(Relation table, TableIdentifier newName, Caller caller) {
    return () -> {};
  }
}
