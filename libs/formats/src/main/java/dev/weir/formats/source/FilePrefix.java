package dev.weir.formats.source;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** Extracts the complete lines or objects from the truncated beginning of a text file. */
public final class FilePrefix {
  private static final int BYTES_MAX = 16 << 20;

  private FilePrefix() {}

  /** Returns the first bytes of a file, decompressed. */
  public static byte[] bytes(Path file, int count) throws IOException {
    try (InputStream in = TextSource.open(file)) {
      return in.readNBytes(count);
    }
  }

  /**
   * Decompresses the file to {@code to}, up to the last {@code terminator}.
   *
   * @param terminator an ASCII character, so that the copy does not end inside a multi-byte
   *     character
   */
  public static void copy(Path file, Path to, char terminator) throws IOException {
    byte[] buffer = new byte[1 << 16];
    long end = 0;
    long copied = 0;
    try (InputStream in = TextSource.open(file);
        OutputStream out = Files.newOutputStream(to)) {
      while (copied < BYTES_MAX) {
        int read = in.read(buffer);
        if (read < 0) {
          break;
        }
        out.write(buffer, 0, read);
        for (int i = 0; i < read; i++) {
          if (buffer[i] == terminator) {
            end = copied + i + 1;
          }
        }
        copied += read;
      }
    } catch (EOFException cut) {
      // A truncated compressed stream is expected here.
      end = Math.max(end, 0);
    }
    truncate(to, end);
  }

  private static void truncate(Path file, long end) throws IOException {
    try (RandomAccessFile text = new RandomAccessFile(file.toFile(), "rw")) {
      byte[] start = new byte[(int) Math.min(text.length(), 1 << 16)];
      text.readFully(start);
      // In UTF-16, the terminator has a second byte.
      boolean wide = TextSource.hasZero(start);
      if (end > 0) {
        text.setLength(Math.min(text.length(), wide ? end + end % 2 : end));
      }
    }
  }
}
