package dev.weir.formats;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.FileOption;
import dev.weir.contracts.query.FilePreview.FileNote;
import io.airlift.compress.zstd.ZstdInputStream;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A text file, possibly compressed, and its character set.
 *
 * @param guessed whether the character set was guessed and may be wrong
 */
record TextSource(Path file, Charset charset, boolean guessed) {
  private static final int SAMPLE_BYTES = 1 << 20;
  private static final int SMALL_SAMPLE_LENGTH = 1 << 14;
  private static final char BYTE_ORDER_MARK = '\ufeff';
  private static final int GZIP = 0x1f8b;
  private static final int ZSTD = 0x28b52ffd;

  /**
   * Detects the character set, scanning the whole file because the first non-ASCII byte may come
   * late.
   *
   * @param encoding the user-specified character set name; null to detect it
   * @throws WeirException BAD_INPUT_FILE if the file is binary, BAD_REQUEST
   */
  static TextSource of(Path file, @Nullable String encoding) throws IOException {
    byte[] start;
    try (InputStream in = open(file)) {
      start = in.readNBytes(SAMPLE_BYTES);
    }
    if (encoding != null) {
      Charset named = CharsetDetector.forName(encoding);
      if (!CharsetDetector.canHaveLines(named, start)) {
        throw ReadFailures.toWeirException(new CharacterCodingException(), named);
      }
      return new TextSource(file, named, false);
    }
    Optional<Charset> marked = CharsetDetector.detectFromPrefix(start);
    if (marked.isPresent()) {
      return new TextSource(file, marked.get(), false);
    }
    if (CharsetDetector.isBinary(start)) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "the file is not a text file: it contains binary data",
          "Nothing was loaded. Check that the file is not damaged and that its "
              + "extension matches its format.");
    }
    byte[] invalidChunk = isAscii(file) ? new byte[0] : firstNotUtf8(file);
    return invalidChunk.length == 0
        ? new TextSource(file, StandardCharsets.UTF_8, false)
        : new TextSource(file, CharsetDetector.guess(invalidChunk), true);
  }

  private static boolean isAscii(Path file) throws IOException {
    byte[] buffer = new byte[1 << 16];
    try (InputStream in = open(file)) {
      int length = 0;
      while (length >= 0 && ByteSearch.isAscii(buffer, length)) {
        ReadFailures.checkCancelled();
        length = in.read(buffer);
      }
      return length < 0;
    }
  }

  /** Returns the first chunk of the file that is invalid UTF-8, or an empty array. */
  private static byte[] firstNotUtf8(Path file) throws IOException {
    try (InputStream in = open(file)) {
      byte[] chunk = in.readNBytes(SAMPLE_BYTES);
      while (chunk.length > 0) {
        ReadFailures.checkCancelled();
        int end = CharsetDetector.completeUtf8Length(chunk);
        if (!CharsetDetector.canDecode(StandardCharsets.UTF_8, chunk, end)) {
          return chunk;
        }
        byte[] more = in.readNBytes(SAMPLE_BYTES);
        if (more.length == 0) {
          return end < chunk.length ? chunk : more;
        }
        byte[] next = new byte[chunk.length - end + more.length];
        System.arraycopy(chunk, end, next, 0, chunk.length - end);
        System.arraycopy(more, 0, next, chunk.length - end, more.length);
        chunk = next;
      }
      return chunk;
    }
  }

  /** Opens the file, decompressing gzip and Zstandard. */
  static InputStream open(Path file) throws IOException {
    BufferedInputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16);
    in.mark(Integer.BYTES);
    int first = 0;
    for (byte b : in.readNBytes(Integer.BYTES)) {
      first = first << Byte.SIZE | Byte.toUnsignedInt(b);
    }
    in.reset();
    if (first == ZSTD) {
      return new ZstdInputStream(in);
    }
    return first >>> Short.SIZE == GZIP ? new GZIPInputStream(in, 1 << 16) : in;
  }

  /**
   * Opens a reader that skips the byte order mark and fails on bytes that are invalid in the
   * character set.
   */
  Reader reader() throws IOException {
    Reader reader =
        new InputStreamReader(
            open(file),
            charset
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT));
    PushbackReader text = new PushbackReader(reader);
    int first = text.read();
    if (first >= 0 && first != BYTE_ORDER_MARK) {
      text.unread(first);
    }
    return text;
  }

  /** Returns the beginning of the text, ending at a line break if possible. */
  String sample() throws IOException {
    char[] text = new char[SMALL_SAMPLE_LENGTH];
    int length = 0;
    try (Reader reader = reader()) {
      for (int read = reader.read(text, 0, text.length);
          read > 0;
          read = reader.read(text, length, text.length - length)) {
        length += read;
        if (length == SMALL_SAMPLE_LENGTH) {
          text = Arrays.copyOf(text, SAMPLE_BYTES);
        }
      }
    }
    String sample = new String(text, 0, length);
    int end = Math.max(sample.lastIndexOf('\n'), sample.lastIndexOf('\r'));
    return length == text.length && end > 0 ? sample.substring(0, end + 1) : sample;
  }

  /** Returns a warning if the character set was guessed. */
  List<FileNote> notes(FileOption.Tool tool) {
    if (!guessed) {
      return List.of();
    }
    return List.of(
        FileNotes.warning(
            "The file is not UTF-8 and is read as %s. If characters are wrong, specify %s."
                .formatted(charset.name(), FileOption.ENCODING.name(tool)),
            FileOption.ENCODING));
  }

  /** Converts a read failure to a user-facing error. */
  WeirException toReadError(IOException failure) {
    return ReadFailures.toWeirException(failure, charset);
  }
}
