package dev.weir.formats.source;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.util.Locale;
import java.util.Optional;
import org.mozilla.universalchardet.UniversalDetector;

/**
 * Resolves character sets by name and detects them from a file's bytes.
 *
 * <p>The detection library is overruled for UTF-8 and Windows-1252, because a table has too few
 * words for its statistics: it takes {@code §} in UTF-8 for Thai, and {@code Größe} or {@code £5}
 * in Windows-1252 for Greek or Chinese.
 */
public final class CharsetDetector {
  /** The Windows default in Western Europe and the Americas; a superset of printable Latin-1. */
  private static final Charset WESTERN = Charset.forName("windows-1252");

  private CharsetDetector() {}

  /**
   * Resolves {@code latin-1}, {@code ansi}, {@code sjis} or any name that Java supports. Latin-1
   * and Shift_JIS resolve to the Windows code pages that extend them.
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
      case "shiftjis", "sjis", "ms932", "cp932", "windows31j", "mskanji" ->
          Charset.forName("windows-31j");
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
          "Use a name such as utf-8, utf-16, windows-1252, iso-8859-2, shift_jis or gb18030.",
          unknown);
    }
  }

  /** Returns empty if the sample is in a non-Latin script that the library does not recognize. */
  static Optional<Charset> detect(byte[] sample) throws IOException {
    if (isMostlyUtf8(sample)) {
      return Optional.of(StandardCharsets.UTF_8);
    }
    String name = UniversalDetector.detectCharset(new ByteArrayInputStream(sample));
    Charset found = name != null && Charset.isSupported(name) ? forName(name) : WESTERN;
    boolean multiByte = found.newEncoder().maxBytesPerChar() > 1;
    if (isUnicode(found) || (multiByte && canDecode(found, sample, sample.length))) {
      return Optional.of(found);
    }
    if (isLatin(sample)) {
      return Optional.of(WESTERN);
    }
    return found.equals(WESTERN) ? Optional.empty() : Optional.of(found);
  }

  static boolean isUnicode(Charset charset) {
    return charset.name().startsWith("UTF-");
  }

  /** Damaged UTF-8 counts, so that decoding it fails instead of garbling its valid characters. */
  private static boolean isMostlyUtf8(byte[] sample) throws CharacterCodingException {
    String text =
        StandardCharsets.UTF_8
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .replaceWith("\0")
            .decode(ByteBuffer.wrap(sample))
            .toString();
    return text.chars().filter(c -> c > 127).count() >= text.chars().filter(c -> c == 0).count();
  }

  /** Three non-ASCII bytes in a row are rare in Latin scripts, and usual in all others. */
  private static boolean isLatin(byte[] sample) {
    int nonAscii = 0;
    int triples = 0;
    int run = 0;
    for (byte b : sample) {
      run = b < 0 ? run + 1 : 0;
      nonAscii += run > 0 ? 1 : 0;
      triples += run > 2 ? 1 : 0;
    }
    return triples <= nonAscii / 4;
  }

  /** Returns whether the first {@code length} bytes are valid in the character set. */
  public static boolean canDecode(Charset charset, byte[] bytes, int length) {
    CharsetDecoder decoder = charset.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes, 0, length);
    CharBuffer out = CharBuffer.allocate(1 << 13);
    CoderResult result;
    do {
      result = decoder.decode(in, out.clear(), false);
    } while (result.isOverflow());
    return !result.isError();
  }
}
