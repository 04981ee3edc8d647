package dev.weir.sql;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decodes {@code E'…'} strings as DuckDB does. Octal and hexadecimal escapes are UTF-8 bytes. */
final class EscapeStrings {
  private static final Pattern ESCAPE =
      Pattern.compile("''|\\\\(?:([0-7]{1,3})|x(\\p{XDigit}{1,2})|.)", Pattern.DOTALL);

  private EscapeStrings() {}

  static String decode(Token token) {
    String content = token.source().substring(token.start() + 2, token.end() - 1);
    // ISO 8859-1 maps each byte to one char, so that escapes can be replaced byte by byte.
    String bytes =
        ESCAPE
            .matcher(new String(content.getBytes(UTF_8), ISO_8859_1))
            .replaceAll(escape -> Matcher.quoteReplacement(String.valueOf(resolve(escape))));
    if (bytes.indexOf('\0') >= 0) {
      throw invalid(token, "the string contains a NUL character");
    }
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes.getBytes(ISO_8859_1))).toString();
    } catch (CharacterCodingException e) {
      throw invalid(token, "the escapes in the string are not valid UTF-8");
    }
  }

  private static char resolve(MatchResult escape) {
    if (escape.group(1) != null) {
      return (char) (Integer.parseInt(escape.group(1), 8) & 0xff);
    }
    if (escape.group(2) != null) {
      return (char) Integer.parseInt(escape.group(2), 16);
    }
    char escaped = escape.group().charAt(1);
    return switch (escaped) {
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      default -> escaped;
    };
  }

  private static SqlSyntaxException invalid(Token token, String message) {
    return new SqlSyntaxException(
        message,
        "Correct the escape sequence, or write a backslash as \\\\.",
        token.start(),
        token.length());
  }
}
