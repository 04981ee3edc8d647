package dev.weir.formats;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.mozilla.universalchardet.UniversalDetector;

/** Resolves character sets by name and detects them from a file's bytes. */
final class CharsetDetector {
  /** The Windows default in Western Europe and the Americas; a superset of printable Latin-1. */
  static final Charset WESTERN = Charset.forName("windows-1252");

  /** Multi-byte character sets, which can be detected reliably from a few characters. */
  private static final Set<String> EAST_ASIAN =
      Set.of("SHIFT_JIS", "EUC-JP", "GB18030", "BIG5", "EUC-KR", "EUC-TW", "ISO-2022-JP");

  /**
   * Text is considered non-Latin if, in words with non-ASCII bytes, more than this fraction of the
   * bytes is non-ASCII.
   */
  private static final double NON_ASCII_FRACTION = 0.7;

  private static final int NON_ASCII_BYTES_MIN = 4;

  /** Text is considered UTF-16 only if more than one in this many bytes is zero. */
  private static final int UTF16_BYTES_PER_ZERO = 20;

  private static final char REPLACEMENT = '\ufffd';

  private CharsetDetector() {}

  /**
   * Resolves a user-supplied name: {@code latin-1}, {@code ansi}, {@code sjis} or any name that
   * Java supports.
   *
   * @throws WeirException BAD_REQUEST
   */
  static Charset forName(String name) {
    String plain = name.strip().toLowerCase(Locale.ROOT).replaceAll("[-_ ]", "");
    return switch (plain) {
      case "utf8", "utf8sig", "utf8bom", "unicode11utf8" -> StandardCharsets.UTF_8;
      case "latin1", "iso88591", "l1", "ansi", "cp1252", "windows1252", "1252", "western" ->
          WESTERN;
      case "utf16", "unicode", "ucs2" -> StandardCharsets.UTF_16;
      case "shiftjis", "sjis", "ms932", "cp932", "windows31j", "mskanji" -> japanese();
      default -> byJavaName(name.strip());
    };
  }

  private static Charset byJavaName(String name) {
    try {
      return Charset.forName(name);
    } catch (IllegalCharsetNameException | UnsupportedCharsetException unknown) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "unknown character set " + name,
          "Use a name such as utf-8, utf-16, windows-1252, iso-8859-2, shift_jis or " + "gb18030.",
          unknown);
    }
  }

  /** Returns the Japanese Windows code page, a superset of Shift_JIS. */
  private static Charset japanese() {
    return Charset.forName("windows-31j");
  }

  /** Detects the character set from a byte order mark, or from the zero bytes of UTF-16. */
  static Optional<Charset> detectFromPrefix(byte[] start) {
    int first = start.length > 0 ? start[0] & 0xff : 0;
    int second = start.length > 1 ? start[1] & 0xff : 0;
    if (first == 0xef && second == 0xbb) {
      return Optional.of(StandardCharsets.UTF_8);
    }
    if (first == 0xff && second == 0xfe || first == 0xfe && second == 0xff) {
      return Optional.of(StandardCharsets.UTF_16);
    }
    return utf16WithoutBom(start);
  }

  /**
   * Detects UTF-16 without a byte order mark: ASCII characters have a zero byte, always at even or
   * always at odd offsets.
   */
  private static Optional<Charset> utf16WithoutBom(byte[] start) {
    int[] zeros = new int[2];
    for (int i = 0; i < start.length; i++) {
      if (start[i] == 0) {
        zeros[i % 2]++;
      }
    }
    // The threshold is low because UTF-16 text in a non-Latin script has zero bytes only in ASCII
    // characters, such as delimiters and line breaks.
    boolean enough = zeros[0] + zeros[1] > Math.max(1, start.length / UTF16_BYTES_PER_ZERO);
    if (!enough || zeros[0] > 0 == zeros[1] > 0) {
      return Optional.empty();
    }
    Charset wide = zeros[1] > 0 ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE;
    String text = new String(start, 0, start.length / 2 * 2, wide);
    return text.chars().anyMatch(c -> c < ' ' && "\n\r\t\f".indexOf(c) < 0)
        ? Optional.empty()
        : Optional.of(wide);
  }

  /**
   * Guesses the character set of text that is not valid UTF-8. The caller must tell the user that
   * it is a guess.
   *
   * @throws WeirException BAD_INPUT_FILE if there is no reliable guess
   */
  static Charset guess(byte[] bytes) {
    if (isDamagedUtf8(bytes)) {
      return StandardCharsets.UTF_8;
    }
    UniversalDetector detector = new UniversalDetector();
    detector.handleData(bytes, 0, bytes.length);
    detector.dataEnd();
    String name = detector.getDetectedCharset();
    Charset found = name == null || !Charset.isSupported(name) ? WESTERN : Charset.forName(name);
    if (EAST_ASIAN.contains(found.name().toUpperCase(Locale.ROOT))) {
      found = name.equalsIgnoreCase("SHIFT_JIS") ? japanese() : found;
      return canDecode(found, bytes, bytes.length) ? found : WESTERN;
    }
    if (!isNonLatin(bytes)) {
      return WESTERN;
    }
    if (found.equals(WESTERN)) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "the file does not declare its character set and has too little text to " + "detect it",
          "Nothing was loaded. Specify the encoding, such as gb18030, euc-kr or "
              + "windows-1251, or save the file as UTF-8.");
    }
    return found;
  }

  /**
   * Returns whether valid multi-byte sequences outnumber invalid ones, which is unlikely unless the
   * text is UTF-8.
   */
  private static boolean isDamagedUtf8(byte[] bytes) {
    int valid = 0;
    int invalid = 0;
    String text = new String(bytes, StandardCharsets.UTF_8);
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      valid += c > 127 && c != REPLACEMENT ? 1 : 0;
      invalid += c == REPLACEMENT ? 1 : 0;
    }
    return valid > invalid;
  }

  /**
   * Returns whether the words that contain non-ASCII bytes consist mostly of them, as in non-Latin
   * scripts.
   */
  private static boolean isNonLatin(byte[] bytes) {
    int nonAscii = 0;
    int latin = 0;
    int nonAsciiInWord = 0;
    int latinInWord = 0;
    for (byte b : bytes) {
      if (b < 0) {
        nonAsciiInWord++;
      } else if (Character.isLetter(b)) {
        latinInWord++;
      } else {
        nonAscii += nonAsciiInWord;
        latin += nonAsciiInWord > 0 ? latinInWord : 0;
        nonAsciiInWord = 0;
        latinInWord = 0;
      }
    }
    return nonAscii >= NON_ASCII_BYTES_MIN && nonAscii > NON_ASCII_FRACTION * (nonAscii + latin);
  }

  /**
   * Returns whether the bytes could be lines of text in this character set. They cannot if it
   * encodes a line break with a zero byte, as UTF-16 does, and the input has no zero byte.
   */
  static boolean canHaveLines(Charset charset, byte[] bytes) {
    return bytes.length == 0 || !hasZero("\n".getBytes(charset)) || hasZero(bytes);
  }

  private static boolean hasZero(byte[] bytes) {
    for (byte b : bytes) {
      if (b == 0) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the first {@code length} bytes are valid in the character set. */
  static boolean canDecode(Charset charset, byte[] bytes, int length) {
    CharsetDecoder decoder = charset.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes, 0, length);
    CharBuffer out = CharBuffer.allocate(1 << 13);
    while (true) {
      CoderResult result = decoder.decode(in, out, false);
      if (result.isError()) {
        return false;
      }
      if (result.isUnderflow()) {
        return true;
      }
      out.clear();
    }
  }

  /** Returns the length of the bytes without a truncated UTF-8 sequence at the end. */
  static int completeUtf8Length(byte[] bytes) {
    int start = bytes.length - 1;
    while (start > 0 && start > bytes.length - 4 && (bytes[start] & 0xc0) == 0x80) {
      start--;
    }
    int first = start < 0 ? 0 : bytes[start] & 0xff;
    int needed = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : first >= 0xc0 ? 2 : 1;
    return start >= 0 && start + needed > bytes.length ? start : bytes.length;
  }

  /** Returns whether the bytes look like binary data rather than text. */
  static boolean isBinary(byte[] start) {
    int controls = 0;
    for (byte b : start) {
      if (b == 0) {
        return true;
      }
      boolean usual = b == '\n' || b == '\r' || b == '\t' || b == '\f' || b == 0x1a;
      controls += b >= 0 && b < ' ' && !usual ? 1 : 0;
    }
    return controls > Math.max(2, start.length / 50)
        || start.length > 3
            && Arrays.equals(Arrays.copyOf(start, 4), new byte[] {'%', 'P', 'D', 'F'});
  }
}
