package dev.weir.e2e.cluster.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * Identifies a started process by PID and start time. Linux reuses PIDs, but the pair is unique
 * until the host reboots.
 *
 * @param name the process name, unique within its cluster
 * @param pid the process ID in the host's PID namespace
 * @param startTicks the start time in clock ticks since boot, as reported by the kernel
 */
public record ClusterProcess(String name, long pid, long startTicks) {
  private static final int STATE = 0;
  private static final int START_TIME = 19;

  /** Describes a process that has just been started. */
  static ClusterProcess of(String name, long pid) {
    return new ClusterProcess(name, pid, startTicksOf(pid).orElse(-1));
  }

  static ClusterProcess parse(String name, String written) {
    String[] numbers = written.strip().split(" ", 2);
    return new ClusterProcess(name, Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
  }

  String serialize() {
    return pid + " " + startTicks;
  }

  /** Returns whether this process is running. A zombie does not count. */
  public boolean isRunning() {
    OptionalLong ticks = startTicksOf(pid);
    return ticks.isPresent() && ticks.getAsLong() == startTicks;
  }

  /** Kills the process, unless it has exited and its PID was reused. */
  public void kill() {
    if (isRunning()) {
      ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
    }
  }

  private static OptionalLong startTicksOf(long pid) {
    try {
      String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
      // The second field of /proc/PID/stat is the command name in parentheses. It may contain
      // spaces, so split only the text after it.
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
      return fields[STATE].equals("Z")
          ? OptionalLong.empty()
          : OptionalLong.of(Long.parseLong(fields[START_TIME]));
    } catch (IOException gone) {
      return OptionalLong.empty();
    }
  }
}
