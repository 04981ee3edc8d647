package dev.weir.bench;

import java.util.ArrayList;
import java.util.List;

/**
 * Times several competing operations (contenders) in alternation. Their order is reversed every
 * round, so that machine noise affects them equally.
 */
public final class InterleavedTimer {
  private InterleavedTimer() {}

  /** An operation to time. */
  public interface Contender {
    void run() throws Exception;
  }

  /**
   * Runs every contender once per round.
   *
   * @param warmups number of initial rounds to discard
   * @param rounds number of measured rounds
   * @return samples in the order of {@code contenders}
   */
  public static List<Samples> measure(int warmups, int rounds, List<Contender> contenders)
      throws Exception {
    long[][] nanos = new long[contenders.size()][rounds];
    for (int round = -warmups; round < rounds; round++) {
      for (int i = 0; i < contenders.size(); i++) {
        int turn = round % 2 == 0 ? i : contenders.size() - 1 - i;
        long started = System.nanoTime();
        contenders.get(turn).run();
        long elapsed = System.nanoTime() - started;
        if (round >= 0) {
          nanos[turn][round] = elapsed;
        }
      }
    }
    List<Samples> samples = new ArrayList<>();
    for (long[] contenderNanos : nanos) {
      samples.add(Samples.of(contenderNanos));
    }
    return samples;
  }
}
