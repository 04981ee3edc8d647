package dev.weir.cli.standalone;

import dev.weir.cli.option.DataDirectoryOption;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.datadir.DataDirectoryLock;
import dev.weir.datadir.ProcessRecord;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code weir down}. */
@Command(
    name = "down",
    description = "Stop the Weir server that runs on the data directory. No data is lost.")
public final class DownCommand implements Callable<Integer> {
  private static final int STOP_TIMEOUT_SECONDS = 60;

  @Mixin DataDirectoryOption target;

  @Override
  public Integer call() throws Exception {
    Optional<ProcessRecord> running = ProcessRecord.read(target.folder());
    // After a power failure, the recorded PID may belong to another process.
    if (running.isEmpty() || !DataDirectoryLock.isHeld(target.folder())) {
      System.out.println("Weir is not running on " + target.folder().root() + ".");
      return 0;
    }
    ProcessHandle process = ProcessHandle.of(running.get().pid()).orElse(null);
    if (process != null) {
      process.destroy();
      try {
        process.onExit().get(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      } catch (TimeoutException e) {
        throw new WeirException(
            ErrorCode.UNAVAILABLE,
            "Server process "
                + process.pid()
                + " did not stop within "
                + STOP_TIMEOUT_SECONDS
                + " s.",
            "See the server log in "
                + target.folder().logs()
                + ". You can run kill -9 "
                + process.pid()
                + " without losing data.",
            e);
      }
    }
    System.out.println("Stopped.");
    return 0;
  }
}
