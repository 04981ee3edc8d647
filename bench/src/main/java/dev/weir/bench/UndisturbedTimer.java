package dev.weir.bench;

import dev.weir.bench.weir.WeirProcess;
import java.io.IOException;

/** Times a peer beside a running server, whose background work would otherwise slow the peer. */
public final class UndisturbedTimer {
  private static final int ATTEMPTS_MAX = 30;
  private static final double CORES_MAX = 0.05;

  /** Allows for one tick of the operating system's CPU accounting. */
  private static final double TICK_SECONDS = 0.011;

  private UndisturbedTimer() {}

  /**
   * Repeats an operation until the server is idle throughout it, and returns that duration in
   * nanoseconds.
   */
  public static long time(WeirProcess server, InterleavedTimer.Contender peer) throws Exception {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      double before = server.cpuSeconds();
      long nanos = InterleavedTimer.time(peer);
      if (server.cpuSeconds() - before <= TICK_SECONDS + CORES_MAX * nanos / 1e9) {
        return nanos;
      }
      server.awaitIdle();
    }
    throw new IOException(
        "Weir was busy during all " + ATTEMPTS_MAX + " attempts to time its peer");
  }
}
