package dev.weir.engine.command;

import dev.weir.contracts.caller.Caller;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.StreamCommand;

/** Runs the statements that manage Streams. Implementations are thread-safe. */
public interface StreamCommands {

  /** Throws the failures of {@link #run} that can be detected without writing. */
  void check(StreamCommand command, Caller caller);

  CommandOutput run(StreamCommand command, Caller caller, Progress progress)
      throws InterruptedException;
}
