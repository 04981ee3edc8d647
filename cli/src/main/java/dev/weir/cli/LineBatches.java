package dev.weir.cli;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Splits an input stream into batches of whole lines. A batch ends when it is full, or shortly
 * after its first line arrived, so that the lines of a slow producer are not delayed. Not
 * thread-safe.
 */
final class LineBatches {
  private static final int BATCH_BYTES = 2 << 20;

  /** The server's limit. */
  private static final int LINE_BYTES_MAX = 8 << 20;

  private static final int READ_BYTES = 64 << 10;
  private static final int READS_AHEAD_MAX = 64;
  private static final Duration LINGER = Duration.ofMillis(200);

  /**
   * Whole lines, each ending with a line feed.
   *
   * @param linesBefore the number of earlier lines in the input
   * @param last whether the input has ended; only the last batch may be empty
   */
  record Batch(byte[] content, long linesBefore, int lines, boolean last) {
    /** Returns the input line of a row, which is a line that is not blank. Both count from 1. */
    long lineOf(long row) {
      long line = linesBefore + 1;
      long rows = 0;
      boolean blank = true;
      for (byte next : content) {
        if (next == '\n') {
          line++;
          blank = true;
        } else if (blank && next != ' ' && next != '\t' && next != '\r') {
          blank = false;
          if (++rows == row) {
            break;
          }
        }
      }
      return line;
    }
  }

  /** The result of one read: bytes, a failure, or neither at the end of the input. */
  private record Read(ByteBuffer bytes, @Nullable IOException failure) {}

  private final BlockingQueue<Read> reads = new ArrayBlockingQueue<>(READS_AHEAD_MAX);
  private final ByteArrayOutputStream partialLine = new ByteArrayOutputStream();
  private final long skippedLines;
  private long lines;

  /** Starts to read the input, which it closes. Discards the first {@code skippedLines} lines. */
  LineBatches(InputStream input, long skippedLines) {
    this.skippedLines = skippedLines;
    Thread.ofPlatform().daemon().name("read-lines").start(() -> pump(input));
  }

  private void pump(InputStream input) {
    try {
      try (input) {
        for (int length = 0; length >= 0; ) {
          byte[] buffer = new byte[READ_BYTES];
          length = input.read(buffer);
          reads.put(new Read(ByteBuffer.wrap(buffer, 0, Math.max(length, 0)), null));
        }
      } catch (IOException failure) {
        reads.put(new Read(ByteBuffer.allocate(0), failure));
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for the next batch. Must not be called after the last batch. */
  Batch next() throws IOException, InterruptedException {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    long linesBefore = Math.max(lines, skippedLines);
    long deadline = 0;
    boolean last = false;
    while (!last && content.size() < BATCH_BYTES) {
      boolean empty = content.size() == 0;
      Read read =
          empty ? reads.take() : reads.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (read == null) {
        break;
      }
      if (read.failure() != null) {
        throw read.failure();
      }
      deadline = empty ? System.nanoTime() + LINGER.toNanos() : deadline;
      last = !read.bytes().hasRemaining();
      split(
          last && partialLine.size() > 0 ? ByteBuffer.wrap(new byte[] {'\n'}) : read.bytes(),
          content);
    }
    if (last && lines < skippedLines) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "The input has " + lines + " lines, but the channel has accepted " + skippedLines + ".",
          "Resume with the same input, or use another channel.");
    }
    return new Batch(content.toByteArray(), linesBefore, (int) (lines - linesBefore), last);
  }

  private void split(ByteBuffer read, ByteArrayOutputStream content) throws IOException {
    byte[] bytes = read.array();
    int start = 0;
    for (int end = 0; end < read.limit(); end++) {
      if (bytes[end] == '\n') {
        if (++lines > skippedLines) {
          partialLine.writeTo(content);
          content.write(bytes, start, end + 1 - start);
        }
        partialLine.reset();
        start = end + 1;
      }
    }
    partialLine.write(bytes, start, read.limit() - start);
    if (partialLine.size() > LINE_BYTES_MAX) {
      throw new WeirException(
          ErrorCode.BODY_TOO_LARGE,
          "Line " + (lines + 1) + " is longer than " + (LINE_BYTES_MAX >> 20) + " MiB.",
          "Write one JSON object per line.");
    }
  }
}
