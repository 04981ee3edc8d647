package dev.weir.engine.compute;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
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
      Linker.nativeLinker()
          .defaultLookup()
          .find("malloc_trim")
          .ifPresent(ProcessMemory::trimArenas);
    }
  }

  private static void trimArenas(MemorySegment function) {
    MethodHandle trim =
        Linker.nativeLinker()
            .downcallHandle(
                function, FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG));
    try {
      int unused = (int) trim.invokeExact(0L);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("unexpected checked exception from a native call", e);
    }
  }
}
