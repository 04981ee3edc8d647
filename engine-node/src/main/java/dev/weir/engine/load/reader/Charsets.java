package dev.weir.engine.load.reader;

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

/** The character sets of files: by the names that people give them, and by their bytes. */
final class Charsets {
  /** What Windows writes in Western Europe and America; Latin-1 is a part of it. */
  static final Charset WESTERN = Charset.forName("windows-1252");

  /** Of scripts whose letters all have two bytes, so that a few of them are a proof. */
  private static final Set<String> EAST_ASIAN =
      Set.of("SHIFT_JIS", "EUC-JP", "GB18030", "BIG5", "EUC-KR", "EUC-TW", "ISO-2022-JP");

  /** Share of letters beyond ASCII in words that have any: less where Latin letters are used. */
  private static final double FOREIGN_SHARE = 0.7;

  private static final int FOREIGN_FEW = 4;

  /** In UTF-16, one byte of so many is zero at least. */
  private static final int WIDE_SHARE = 20;

  private static final char REPLACEMENT = '\ufffd';

  private Charsets() {}

  /**
   * The character set that somebody calls {@code name}: {@code latin-1}, {@code ansi}, {@code sjis}
   * and every name that Java knows.
   *
   * @throws WeirException BAD_REQUEST
   */
  static Charset named(String name) {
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
          "no character set " + name,
          "Some names: utf-8, utf-16, windows-1252, iso-8859-2, shift_jis, gb18030.",
          unknown);
    }
  }

  /** What Japanese Windows writes: Shift_JIS and some characters more. */
  private static Charset japanese() {
    return Charset.forName("windows-31j");
  }

  /** The character set that the bytes at the start of a file mark, or that only they can be. */
  static Optional<Charset> marked(byte[] start) {
    int first = start.length > 0 ? start[0] & 0xff : 0;
    int second = start.length > 1 ? start[1] & 0xff : 0;
    if (first == 0xef && second == 0xbb) {
      return Optional.of(StandardCharsets.UTF_8);
    }
    if (first == 0xff && second == 0xfe || first == 0xfe && second == 0xff) {
      return Optional.of(StandardCharsets.UTF_16);
    }
    return utf16WithoutMark(start);
  }

  /** Letters, digits and line ends have a zero byte on one side, and always on the same one. */
  private static Optional<Charset> utf16WithoutMark(byte[] start) {
    int[] zeros = new int[2];
    for (int i = 0; i < start.length; i++) {
      if (start[i] == 0) {
        zeros[i % 2]++;
      }
    }
    // Letters of Latin and Cyrillic, or at least delimiters and line ends.
    boolean enough = zeros[0] + zeros[1] > Math.max(1, start.length / WIDE_SHARE);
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
   * The most probable character set of a text that is no UTF-8. A guess: whoever uses it says so.
   *
   * @throws WeirException BAD_INPUT_FILE when there is no good one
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
    if (!isForeign(bytes)) {
      return WESTERN;
    }
    if (found.equals(WESTERN)) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "the file does not say its character set, and has too few letters to find it out",
          "Nothing was loaded. Say the encoding, as gb18030, euc-kr or windows-1251; or save the"
              + " file as UTF-8.");
    }
    return found;
  }

  /** Letters of several bytes that are right are no chance; a few wrong bytes among them are. */
  private static boolean isDamagedUtf8(byte[] bytes) {
    int right = 0;
    int wrong = 0;
    String text = new String(bytes, StandardCharsets.UTF_8);
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      right += c > 127 && c != REPLACEMENT ? 1 : 0;
      wrong += c == REPLACEMENT ? 1 : 0;
    }
    return right > wrong;
  }

  /** Whether the words that have letters beyond ASCII have hardly any others. */
  private static boolean isForeign(byte[] bytes) {
    int foreign = 0;
    int latin = 0;
    int foreignOfWord = 0;
    int latinOfWord = 0;
    for (byte one : bytes) {
      if (one < 0) {
        foreignOfWord++;
      } else if (Character.isLetter(one)) {
        latinOfWord++;
      } else {
        foreign += foreignOfWord;
        latin += foreignOfWord > 0 ? latinOfWord : 0;
        foreignOfWord = 0;
        latinOfWord = 0;
      }
    }
    return foreign >= FOREIGN_FEW && foreign > FOREIGN_SHARE * (foreign + latin);
  }

  /** Whether the bytes can be lines of text: where a line end has a zero byte, they need one. */
  static boolean canHaveLines(Charset charset, byte[] bytes) {
    return bytes.length == 0 || !hasZero("\n".getBytes(charset)) || hasZero(bytes);
  }

  private static boolean hasZero(byte[] bytes) {
    for (byte one : bytes) {
      if (one == 0) {
        return true;
      }
    }
    return false;
  }

  /** Whether the first bytes are text of that character set. */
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

  /** How many bytes there are before a character of UTF-8 that is cut at the end. */
  static int lastWhole(byte[] bytes) {
    int start = bytes.length - 1;
    while (start > 0 && start > bytes.length - 4 && (bytes[start] & 0xc0) == 0x80) {
      start--;
    }
    int first = start < 0 ? 0 : bytes[start] & 0xff;
    int needed = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : first >= 0xc0 ? 2 : 1;
    return start >= 0 && start + needed > bytes.length ? start : bytes.length;
  }

  /** Whether the bytes are no text at all. */
  static boolean isBinary(byte[] start) {
    int controls = 0;
    for (byte one : start) {
      if (one == 0) {
        return true;
      }
      boolean usual = one == '\n' || one == '\r' || one == '\t' || one == '\f' || one == 0x1a;
      controls += one >= 0 && one < ' ' && !usual ? 1 : 0;
    }
    return controls > Math.max(2, start.length / 50)
        || start.length > 3
            && Arrays.equals(Arrays.copyOf(start, 4), new byte[] {'%', 'P', 'D', 'F'});
  }
}
