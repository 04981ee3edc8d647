package dev.weir.formats.source;

import java.nio.charset.Charset;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The languages with a Latin script that Windows does not save in Windows-1252. Their bytes are
 * valid there too, but read as other letters, and the detection library does not know them.
 */
enum LatinLanguage {
  POLISH("windows-1250", "ąćęłńóśźż", "[a-z]{2}[ąłż][a-z]|[a-z][ąłż][a-z]{2}|ń[cs]|[śŚ][clmw]"),
  CZECH_OR_SLOVAK("windows-1250", "áäčďéěíľňóôřšťúůýž", "[čČ][aeoáí]|[řŘ][áí]|ě[a-z]|[a-z]ľ[a-z]"),
  HUNGARIAN("windows-1250", "áéíóöőúüű", "[yz]ő|[a-z]ő\\b|[áé][a-z]+ő[^e]"),
  ROMANIAN("windows-1250", "ăâîşţ", "[aeiouă][şţ][a-z]|[a-z]ţ[ai]"),
  CROATIAN_OR_SLOVENE("windows-1250", "čćđšž", "ić\\b|IĆ\\b|[čČ][aeio]"),
  TURKISH("windows-1254", "âçğıiöşü", "[ıİ]|[a-zöü]ş");

  private final Charset charset;
  private final String letters;
  private final Pattern spellings;

  /**
   * @param letters the lowercase forms of the non-ASCII letters
   * @param spellings frequent sequences whose bytes spell no Western word: {@code Wrocław} reads as
   *     {@code Wroc³aw}
   */
  LatinLanguage(String charset, String letters, String spellings) {
    this.charset = Charset.forName(charset);
    this.letters = letters;
    this.spellings = Pattern.compile(spellings, Pattern.UNICODE_CHARACTER_CLASS);
  }

  /** Returns the code page of the language in which a sample appears to be written. */
  static Optional<Charset> findCodePage(byte[] sample) {
    return Stream.of(values())
        .filter(language -> language.matches(sample))
        .map(language -> language.charset)
        .findFirst();
  }

  /** The letters of other languages outweigh a few foreign names in a Western file. */
  private boolean matches(byte[] sample) {
    String text = new String(sample, charset);
    long otherLetters =
        text.chars()
            .filter(c -> c > 127 && Character.isLetter(c))
            .filter(c -> letters.indexOf(Character.toLowerCase(c)) < 0)
            .count();
    return spellings.matcher(text).results().count() > otherLetters;
  }
}
