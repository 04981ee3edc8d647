package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.INVALID_PARAMETER;
import static dev.weir.engine.analyzer.function.FunctionException.INVALID_TEXT;
import static dev.weir.engine.analyzer.function.FunctionException.quote;

import dev.weir.engine.analyzer.function.FunctionException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Functions of binary strings, which they take and return in hexadecimal. Stateless. */
final class BinaryFunctions {
  private static final HexFormat HEX = HexFormat.of();
  private static final int BASE64_LINE_BYTES = 57;
  private static final Pattern SPACE = Pattern.compile("\\s+");
  private static final Pattern OCTAL = Pattern.compile("\\\\([0-3][0-7][0-7])");

  private BinaryFunctions() {}

  static String digest(String algorithm, String hex) {
    try {
      return HEX.formatHex(MessageDigest.getInstance(algorithm).digest(HEX.parseHex(hex)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  static String encode(String hex, String encoding) {
    byte[] bytes = HEX.parseHex(hex);
    return switch (encoding.toLowerCase(Locale.ROOT)) {
      // PostgreSQL also ends the last line if it is full.
      case "base64" ->
          Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(bytes)
              + (bytes.length > 0 && bytes.length % BASE64_LINE_BYTES == 0 ? "\n" : "");
      case "escape" -> escape(bytes);
      default -> throw unknown(encoding);
    };
  }

  static String decode(String text, String encoding) {
    try {
      return HEX.formatHex(
          switch (encoding.toLowerCase(Locale.ROOT)) {
            case "hex" -> parseHex(text);
            case "base64" -> parseBase64(text.replaceAll("\\s", ""));
            case "escape" -> unescape(text);
            default -> throw unknown(encoding);
          });
    } catch (IllegalArgumentException malformed) {
      throw new FunctionException(INVALID_PARAMETER, quote(text) + " is not valid " + encoding);
    }
  }

  /** Reads the text of a bytea, in the hex or the escape format. */
  static String parse(String text) {
    return text.startsWith("\\x") ? decode(text.substring(2), "hex") : decode(text, "escape");
  }

  private static byte[] parseHex(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    SPACE.splitAsStream(text).forEach(pairs -> bytes.writeBytes(HEX.parseHex(pairs)));
    return bytes.toByteArray();
  }

  private static byte[] parseBase64(String text) {
    if (text.length() % 4 != 0) {
      throw new IllegalArgumentException("missing padding");
    }
    return Base64.getDecoder().decode(text);
  }

  private static String escape(byte[] bytes) {
    StringBuilder text = new StringBuilder();
    for (byte b : bytes) {
      if (b <= 0) {
        text.append(b == 0 ? "\\00" : "\\").append(Integer.toOctalString(Byte.toUnsignedInt(b)));
      } else {
        text.repeat((char) b, b == '\\' ? 2 : 1);
      }
    }
    return text.toString();
  }

  private static byte[] unescape(String text) {
    String source = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Matcher octal = OCTAL.matcher(source);
    int index = 0;
    while (index < source.length()) {
      if (source.charAt(index) != '\\' || source.startsWith("\\\\", index)) {
        bytes.write(source.charAt(index));
        index += source.charAt(index) == '\\' ? 2 : 1;
      } else if (octal.region(index, source.length()).lookingAt()) {
        bytes.write(Integer.parseInt(octal.group(1), 8));
        index = octal.end();
      } else {
        throw new FunctionException(INVALID_TEXT, "invalid input syntax for type bytea");
      }
    }
    return bytes.toByteArray();
  }

  private static FunctionException unknown(String encoding) {
    return new FunctionException(
        INVALID_PARAMETER,
        "unrecognized encoding: " + quote(encoding),
        "Use base64, escape or hex.");
  }
}
