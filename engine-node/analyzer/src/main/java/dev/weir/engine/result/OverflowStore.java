package dev.weir.engine.result;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;

/**
 * The disk space for the unsent rows of streamed results whose readers have stalled. Bounded in
 * bytes and in files, both in total and for each principal. Thread-safe.
 */
public final class OverflowStore {
  /** Each file belongs to a stream that holds a thread and transport buffers, but no slot. */
  private static final int FILES_MAX = 256;

  private static final int FILES_PER_PRINCIPAL_MAX = 32;

  /**
   * The limits of the store. An open file may exceed the byte limits by one slice of a batch.
   *
   * @param diskReserveBytes disk space that the files must leave free
   */
  public record Config(
      Path directory, long bytesMax, long bytesPerPrincipalMax, long diskReserveBytes) {}

  private static final class Usage {
    private int files;
    private long bytes;
  }

  private final Config config;
  private final BufferAllocator allocator;
  private final LongConsumer onGrowth;
  private final Usage total = new Usage();
  private final Map<String, Usage> byPrincipal = new HashMap<>();

  /**
   * Creates the store.
   *
   * @param allocator allocates the batches that are read; the caller retains ownership
   * @param onGrowth receives the size of each write
   */
  public OverflowStore(Config config, BufferAllocator allocator, LongConsumer onGrowth) {
    this.config = config;
    this.allocator = allocator;
    this.onGrowth = onGrowth;
  }

  /** Returns an empty queue, which the caller must close; null if too many are open. */
  public synchronized @Nullable OverflowQueue open(String principal) {
    if (total.files >= FILES_MAX || usage(principal).files >= FILES_PER_PRINCIPAL_MAX) {
      return null;
    }
    total.files++;
    usage(principal).files++;
    return new OverflowQueue(this, principal, config.directory(), allocator);
  }

  /** Returns the size of all files. */
  public synchronized long bytes() {
    return total.bytes;
  }

  boolean hasRoom(String principal) {
    if (config.directory().toFile().getUsableSpace() < config.diskReserveBytes()) {
      return false;
    }
    synchronized (this) {
      return total.bytes < config.bytesMax()
          && usage(principal).bytes < config.bytesPerPrincipalMax();
    }
  }

  void recordWrite(String principal, long bytes) {
    synchronized (this) {
      total.bytes += bytes;
      usage(principal).bytes += bytes;
    }
    onGrowth.accept(bytes);
  }

  synchronized void recordClose(String principal, long bytes) {
    Usage usage = usage(principal);
    total.files--;
    total.bytes -= bytes;
    usage.files--;
    usage.bytes -= bytes;
    if (usage.files == 0) {
      byPrincipal.remove(principal);
    }
  }

  private Usage usage(String principal) {
    return byPrincipal.computeIfAbsent(principal, key -> new Usage());
  }
}
