package dev.weir.engine.cache.file;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Deallocates byte ranges of a file with {@code fallocate}; the ranges then read as zeros. Works
 * only on Linux, on the common file systems. Thread-safe.
 */
final class HolePunch {
  /** FALLOC_FL_PUNCH_HOLE and FALLOC_FL_KEEP_SIZE of linux/falloc.h. */
  private static final int PUNCH_AND_KEEP_SIZE = 0x02 | 0x01;

  /** O_WRONLY, the same on every Linux. */
  private static final int FOR_WRITING = 1;

  private final MethodHandle open;
  private final MethodHandle allocate;
  private final MethodHandle close;

  private HolePunch(MethodHandle open, MethodHandle allocate, MethodHandle close) {
    this.open = open;
    this.allocate = allocate;
    this.close = close;
  }

  /** Returns an instance if the directory's file system supports hole punching, otherwise null. */
  static @Nullable HolePunch find(Path folder) throws IOException {
    if (!System.getProperty("os.name").equals("Linux")) {
      return null;
    }
    Linker linker = Linker.nativeLinker();
    HolePunch punch =
        new HolePunch(
            linker.downcallHandle(
                linker.defaultLookup().findOrThrow("open"),
                FunctionDescriptor.of(
                    ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT),
                Linker.Option.firstVariadicArg(2)),
            linker.downcallHandle(
                linker.defaultLookup().findOrThrow("fallocate"),
                FunctionDescriptor.of(
                    ValueLayout.JAVA_INT,
                    ValueLayout.JAVA_INT,
                    ValueLayout.JAVA_INT,
                    ValueLayout.JAVA_LONG,
                    ValueLayout.JAVA_LONG)),
            linker.downcallHandle(
                linker.defaultLookup().findOrThrow("close"),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT)));
    Path probe = Files.write(folder.resolve("probe"), new byte[1 << 16]);
    try {
      return punch.punch(probe, List.of(new ByteRange(0, 1 << 15))) ? punch : null;
    } finally {
      Files.delete(probe);
    }
  }

  /** Punches holes in an existing file. Returns false on failure. */
  boolean punch(Path file, List<ByteRange> ranges) {
    try (Arena memory = Arena.ofConfined()) {
      MemorySegment path = memory.allocateFrom(file.toString());
      int descriptor = (int) open.invokeExact(path, FOR_WRITING);
      if (descriptor < 0) {
        return false;
      }
      try {
        boolean done = true;
        for (ByteRange range : ranges) {
          if (range.length() > 0) {
            done &=
                0
                    == (int)
                        allocate.invokeExact(
                            descriptor, PUNCH_AND_KEEP_SIZE, range.offset(), range.length());
          }
        }
        return done;
      } finally {
        int unused = (int) close.invokeExact(descriptor);
      }
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("unexpected checked exception from a native call", e);
    }
  }
}
