package dev.weir.engine.execution.memory;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/**
 * The memory of this process at one instant, in bytes.
 *
 * @param resident anonymous memory in RAM, which the kernel cannot reclaim
 * @param mapped private writable mappings, whether resident or not, as {@code RLIMIT_DATA} counts
 *     them
 * @param heap the committed part of the JVM heap
 */
record MemoryUsage(long resident, long mapped, long heap) {
  /** Reads the current usage. Works only on Linux. */
  static MemoryUsage read() {
    // A channel would be closed if the calling thread has been interrupted.
    try (InputStream in = new FileInputStream("/proc/self/status")) {
      String status = new String(in.readAllBytes(), US_ASCII);
      return new MemoryUsage(
          bytes(status, "\nRssAnon:"),
          bytes(status, "\nVmData:"),
          Runtime.getRuntime().totalMemory());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long bytes(String status, String label) throws IOException {
    int start = status.indexOf(label);
    if (start < 0) {
      throw new IOException("the kernel does not report " + label.strip());
    }
    String kibibytes = status.substring(start + label.length(), status.indexOf("kB", start));
    return Long.parseLong(kibibytes.strip()) << 10;
  }
}
