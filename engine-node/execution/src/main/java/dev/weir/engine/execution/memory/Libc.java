package dev.weir.engine.execution.memory;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * The functions of the C library on Linux that return an {@code int} and take up to four integers
 * or pointers. Those are passed in registers, so one signature serves all of them.
 */
public enum Libc {
  DLADDR1("dladdr1"),
  GETPAGESIZE("getpagesize"),
  GETPRIORITY("getpriority"),
  GETRLIMIT("getrlimit"),
  MALLOC_TRIM("malloc_trim"),
  MPROTECT("mprotect"),
  SETPRIORITY("setpriority"),
  SETRLIMIT("setrlimit");

  private static final int PRIO_PROCESS = 0;
  private static final int PROT_READ_WRITE = 3;
  private static final int RLIMIT_DATA = 2;

  private static final MethodHandle CALL =
      Linker.nativeLinker()
          .downcallHandle(
              FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));

  /** 0 if the platform lacks the function. */
  private final long address;

  Libc(String name) {
    this.address =
        Linker.nativeLinker().defaultLookup().find(name).map(MemorySegment::address).orElse(0L);
  }

  /** Calls the function. Arguments that it does not take are ignored. */
  int call(long first, long second, long third, long fourth) {
    if (address == 0) {
      throw new IllegalStateException("the C library lacks " + this);
    }
    try {
      return (int) CALL.invokeExact(MemorySegment.ofAddress(address), first, second, third, fourth);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("unexpected checked exception from a native call", e);
    }
  }

  /** Raises the nice value of one Linux thread, and returns whether the kernel permitted it. */
  public static boolean lowerPriority(int threadId, int increment) {
    int nice = GETPRIORITY.call(PRIO_PROCESS, threadId, 0, 0);
    return SETPRIORITY.call(PRIO_PROCESS, threadId, (long) nice + increment, 0) == 0;
  }

  /** Returns the free pages of {@code malloc} to the kernel. Does nothing without glibc. */
  public static void trimArenas() {
    if (MALLOC_TRIM.address != 0) {
      int unused = MALLOC_TRIM.call(0, 0, 0, 0);
    }
  }

  /** Permits writes to the page that contains {@code address}. */
  static void makeWritable(long address) {
    long page = GETPAGESIZE.call(0, 0, 0, 0);
    MPROTECT.require(address - address % page, page, PROT_READ_WRITE);
  }

  /** Returns the soft limit of {@code RLIMIT_DATA} in bytes, as an unsigned number. */
  static long dataLimit() {
    try (Arena arena = Arena.ofConfined()) {
      return dataLimits(arena).get(JAVA_LONG, 0);
    }
  }

  /** Sets the soft limit of {@code RLIMIT_DATA}, which must not exceed its hard limit. */
  static void setDataLimit(long bytes) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment limits = dataLimits(arena);
      limits.set(JAVA_LONG, 0, bytes);
      SETRLIMIT.require(RLIMIT_DATA, limits.address(), 0);
    }
  }

  private static MemorySegment dataLimits(Arena arena) {
    MemorySegment limits = arena.allocate(JAVA_LONG, 2);
    GETRLIMIT.require(RLIMIT_DATA, limits.address(), 0);
    return limits;
  }

  private void require(long first, long second, long third) {
    if (call(first, second, third, 0) != 0) {
      throw new IllegalStateException("the call of " + this + " failed");
    }
  }
}
