package dev.weir.formats;

import dev.weir.contracts.error.WeirException;
import dev.weir.formats.source.ByteSearch;
import dev.weir.formats.source.ReadFailures;
import dev.weir.formats.source.TextSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

/**
 * Reads a file in blocks, processes them on several threads and delivers the results in file order.
 * A file of one block starts no thread. Neither does a file that is read while another has the
 * workers, so concurrent loads add one block each to the memory in use and never wait.
 */
record BlockPipeline(Path file, BlockSyntax syntax, int blockBytes) {
  /** The single thread that reads the file cannot keep more threads busy. */
  private static final int THREADS_MAX = 8;

  private static final int PENDING_BLOCKS_PER_THREAD = 4;

  /**
   * A pending block can expand to about 4 MiB, so together they take a quarter of the heap at most.
   */
  private static final long HEAP_BYTES_PER_THREAD = 64L << 20;

  private static final int THREADS =
      Math.clamp(
          Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_THREAD,
          1,
          Math.min(THREADS_MAX, Runtime.getRuntime().availableProcessors()));

  /** The permit to start workers; static because the processors and the heap are process-wide. */
  private static final Semaphore WORKERS = new Semaphore(1);

  private static final int PADDING_BYTES = 2 * Long.BYTES;
  private static final byte[] BYTE_ORDER_MARK = "\ufeff".getBytes(StandardCharsets.UTF_8);

  /** Processes a block on any thread. */
  @FunctionalInterface
  interface Task<T> {
    T process(TextBlock text) throws IOException;
  }

  /** Receives the results on the calling thread. */
  @FunctionalInterface
  interface Sink<T> {
    void accept(T result) throws IOException;
  }

  /**
   * @throws WeirException CANCELLED if the thread is interrupted
   */
  <T> void run(Task<T> task, Sink<T> sink) throws IOException {
    try (InputStream in = TextSource.open(file)) {
      Splitter splitter = new Splitter(in, syntax, blockBytes);
      TextBlock text = splitter.next();
      for (; !text.last(); text = splitter.next()) {
        if (WORKERS.tryAcquire()) {
          try {
            runInParallel(text, splitter, task, sink);
            return;
          } finally {
            WORKERS.release();
          }
        }
        sink.accept(task.process(text));
      }
      sink.accept(task.process(text));
    }
  }

  private static <T> void runInParallel(
      TextBlock first, Splitter splitter, Task<T> task, Sink<T> sink) throws IOException {
    Deque<Future<T>> pending = new ArrayDeque<>();
    try (ExecutorService workers =
        Executors.newFixedThreadPool(
            THREADS, Thread.ofPlatform().daemon().name("file-reader-", 0).factory())) {
      TextBlock text = first;
      for (; !text.last(); text = splitter.next()) {
        TextBlock submitted = text;
        pending.add(workers.submit(() -> task.process(submitted)));
        if (pending.size() == THREADS * PENDING_BLOCKS_PER_THREAD) {
          sink.accept(await(pending.remove()));
        }
      }
      T last = task.process(text);
      while (!pending.isEmpty()) {
        sink.accept(await(pending.remove()));
      }
      sink.accept(last);
    }
  }

  private static <T> T await(Future<T> result) throws IOException {
    try {
      return result.get();
    } catch (InterruptedException cancelled) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException failure) {
      switch (failure.getCause()) {
        case IOException cause -> throw cause;
        case RuntimeException cause -> throw cause;
        case Error cause -> throw cause;
        default -> throw new IllegalStateException(failure);
      }
    }
    throw ReadFailures.toWeirException(new ClosedByInterruptException());
  }

  private static final class Splitter {
    private final InputStream in;
    private final BlockSyntax syntax;
    private final int blockBytes;
    private byte[] remainder = new byte[0];
    private int index;

    Splitter(InputStream in, BlockSyntax syntax, int blockBytes) {
      this.in = in;
      this.syntax = syntax;
      this.blockBytes = blockBytes;
    }

    TextBlock next() throws IOException {
      ReadFailures.checkCancelled();
      byte[] bytes = Arrays.copyOf(remainder, blockBytes + PADDING_BYTES);
      int length =
          remainder.length + in.readNBytes(bytes, remainder.length, blockBytes - remainder.length);
      int start = 0;
      if (index == 0) {
        boolean marked = ByteSearch.startsWith(bytes, 0, BYTE_ORDER_MARK);
        start = syntax.findStart(bytes, marked ? BYTE_ORDER_MARK.length : 0, length);
      }
      boolean last = length < blockBytes;
      if (last) {
        bytes[length++] = '\n';
      }
      int end = last ? length : syntax.findBoundary(bytes, start, length);
      NotCleanException.require(end > start, "a row is larger than a block");
      remainder = Arrays.copyOfRange(bytes, end, length);
      bytes[end] = 0;
      return new TextBlock(index++, bytes, start, end, last);
    }
  }
}
