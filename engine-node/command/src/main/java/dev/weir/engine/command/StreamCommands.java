package dev.weir.engine.command;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.StreamCommand;

/** Runs the statements that manage Streams. Implementations are thread-safe. */
public interface StreamCommands {
  /** The handler of a node that has no access to the records of meta. */
  StreamCommands UNSUPPORTED =
      (command, caller, progress) -> {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED, "this node does not run " + command.kind());
      };

  /** Throws the failures of {@link #run} that can be detected without writing. */
  default void check(StreamCommand command, Caller caller) {}

  CommandResult run(StreamCommand command, Caller caller, Progress progress)
      throws InterruptedException;
}
