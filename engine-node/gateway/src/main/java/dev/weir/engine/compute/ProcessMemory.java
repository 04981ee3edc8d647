package dev.weir.engine.compute;

import dev.weir.engine.execution.memory.Libc;
import java.util.function.BooleanSupplier;

/** Returns this process's unused memory to the operating system. Thread-safe. */
final class ProcessMemory {
  /** The serial collector shrinks the heap in steps, and completely at the fourth collection. */
  private static final int COLLECTIONS = 4;

  private ProcessMemory() {}

  /**
   * Shrinks the Java heap and, with glibc, the arenas of {@code malloc}.
   *
   * @param idle checked before each step, because the steps pause other threads
   */
  static void trim(BooleanSupplier idle) {
    for (int i = 0; i < COLLECTIONS && idle.getAsBoolean(); i++) {
      System.gc();
    }
    if (idle.getAsBoolean()) {
      Libc.trimArenas();
    }
  }
}
