package dev.weir.formats.source;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/**
 * A text file, possibly compressed, and its character set.
 *
 * @param guessed whether the character set was guessed and may be wrong
 */
public record TextSource(Path file, Charset charset, boolean guessed, FileOption.Tool tool) {
  private static final int SAMPLE_LENGTH = 1 << 20;
  private static final int BLOCK_BYTES = 1 << 16;
  private static final int SMALL_SAMPLE_LENGTH = 1 << 14;
  private static final char BYTE_ORDER_MARK = '\ufeff';
  private static final int GZIP = 0x1f8b;
  private static final int ZSTD = 0x28b52ffd;

  /**
   * Uses the character set of the options, or else detects it.
   *
   * @throws WeirException BAD_INPUT_FILE, BAD_REQUEST
   */
  public static TextSource of(Path file, TextOptions options) throws IOException {
    FileOption.Tool tool = options.tool();
    byte[] start = FilePrefix.bytes(file, BLOCK_BYTES);
    if (options.encoding() != null) {
      Charset named = CharsetDetector.forName(options.encoding());
      // Nearly any bytes are valid UTF-16, so decoding would not reveal this mistake.
      if (isWide(named) && start.length > 0 && !hasZero(start)) {
        throw wrongEncoding("the file is not encoded in " + named.name(), tool);
      }
      return new TextSource(file, named, false, tool);
    }
    byte[] sample = readFromFirstNonAscii(file);
    Charset detected =
        CharsetDetector.detect(sample)
            .filter(charset -> isWide(charset) || !hasZero(start))
            .orElseThrow(
                () ->
                    wrongEncoding(
                        "the file is not a text file, or its encoding cannot be detected", tool));
    boolean guessed = !CharsetDetector.isUnicode(detected);
    // ISO-8859-2 places only a few letters elsewhere, so the code page itself remains uncertain.
    if (guessed && LatinLanguage.findCodePage(sample).orElse(null) instanceof Charset likely) {
      throw wrongEncoding(
          "the file appears to be in a Central European or Turkish encoding", likely.name(), tool);
    }
    return new TextSource(file, detected, guessed, tool);
  }

  /** Skips the blocks that are ASCII, which reads the same in most character sets. */
  private static byte[] readFromFirstNonAscii(Path file) throws IOException {
    byte[] block = new byte[BLOCK_BYTES];
    try (InputStream in = new BufferedInputStream(open(file), BLOCK_BYTES)) {
      int length;
      do {
        ReadFailures.checkCancelled();
        in.mark(BLOCK_BYTES);
        length = in.readNBytes(block, 0, BLOCK_BYTES);
      } while (length > 0 && ByteSearch.isAscii(block, length));
      in.reset();
      return in.readNBytes(4 * BLOCK_BYTES);
    }
  }

  /** Returns whether ASCII characters have zero bytes in the character set, as in UTF-16. */
  private static boolean isWide(Charset charset) {
    return hasZero("\n".getBytes(charset));
  }

  static boolean hasZero(byte[] bytes) {
    return IntStream.range(0, bytes.length).anyMatch(i -> bytes[i] == 0);
  }

  private static WeirException wrongEncoding(String problem, FileOption.Tool tool) {
    return wrongEncoding(problem, "windows-1252, shift_jis or utf-16le", tool);
  }

  private static WeirException wrongEncoding(
      String problem, String examples, FileOption.Tool tool) {
    return new WeirException(
        ErrorCode.BAD_INPUT_FILE,
        problem,
        "Nothing was loaded. Save the file as UTF-8, or specify its encoding with %s, such as %s."
            .formatted(FileOption.ENCODING.name(tool), examples));
  }

  /** Opens the file, decompressing gzip and Zstandard. */
  public static InputStream open(Path file) throws IOException {
    BufferedInputStream in = new BufferedInputStream(Files.newInputStream(file), BLOCK_BYTES);
    in.mark(Integer.BYTES);
    int first = 0;
    for (byte b : in.readNBytes(Integer.BYTES)) {
      first = first << Byte.SIZE | Byte.toUnsignedInt(b);
    }
    in.reset();
    if (first == ZSTD) {
      return new ZstdInputStream(in);
    }
    return first >>> Short.SIZE == GZIP ? new GZIPInputStream(in, BLOCK_BYTES) : in;
  }

  /**
   * Opens a reader that skips the byte order mark and fails on bytes that are invalid in the
   * character set.
   */
  public Reader reader() throws IOException {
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
  public String sample() throws IOException {
    char[] text = new char[SMALL_SAMPLE_LENGTH];
    int length = 0;
    try (Reader reader = reader()) {
      for (int read = reader.read(text, 0, text.length);
          read > 0;
          read = reader.read(text, length, text.length - length)) {
        length += read;
        if (length == SMALL_SAMPLE_LENGTH) {
          text = Arrays.copyOf(text, SAMPLE_LENGTH);
        }
      }
    }
    String sample = new String(text, 0, length);
    int end = Math.max(sample.lastIndexOf('\n'), sample.lastIndexOf('\r'));
    return length == text.length && end > 0 ? sample.substring(0, end + 1) : sample;
  }

  /** Returns a warning if the character set was guessed. */
  public List<FileNote> notes() {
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
  public WeirException toReadError(IOException failure) {
    return failure instanceof CharacterCodingException
        ? wrongEncoding("the file is not encoded in " + charset.name(), tool)
        : ReadFailures.toWeirException(failure);
  }
}
