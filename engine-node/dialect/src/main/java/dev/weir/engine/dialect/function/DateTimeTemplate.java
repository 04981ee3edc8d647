package dev.weir.engine.dialect.function;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A parsed template of {@code to_char}, {@code to_date} or {@code to_timestamp}. Immutable. */
record DateTimeTemplate(List<Part> parts) {
  static final List<String> MONTHS =
      List.of(
          "January",
          "February",
          "March",
          "April",
          "May",
          "June",
          "July",
          "August",
          "September",
          "October",
          "November",
          "December");
  static final List<String> DAYS =
      List.of("Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday");
  static final List<String> ROMAN_MONTHS =
      List.of("I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X", "XI", "XII");

  /** Each pattern precedes those that are its prefixes. It is valid in upper and in lower case. */
  private static final List<String> PATTERNS =
      List.of(
          """
          A.D. A.M. AD AM B.C. BC CC DAY DDD DD DY D FF1 FF2 FF3 FF4 FF5 FF6 FX HH24 HH12 HH IDDD ID
          IW IYYY IYY IY I J MI MM MONTH MON MS OF P.M. PM Q RM SSSSS SSSS SS TZH TZM TZ US WW W
          Y,YYY YYYY YYY YY Y"""
              .split("\\s"));

  private static final List<String> SPELLINGS =
      Stream.of(
              List.of("Day", "Dy", "Month", "Mon"),
              PATTERNS,
              PATTERNS.stream().map(each -> each.toLowerCase(Locale.ROOT)).toList())
          .flatMap(List::stream)
          .toList();

  private static final PatternCache<DateTimeTemplate> CACHE =
      new PatternCache<>(DateTimeTemplate::parse);

  /** A pattern or one literal character. */
  sealed interface Part {}

  /**
   * @param separator whether it is an unquoted space or punctuation character
   */
  record Literal(String text, boolean separator) implements Part {}

  /**
   * @param pattern the pattern in upper case
   * @param fill whether the prefix FM suppresses padding
   * @param translated whether it has the prefix TM; the names are always English
   * @param ordinal the suffix TH or th; empty if there is none
   */
  record Field(String pattern, String spelling, boolean fill, boolean translated, String ordinal)
      implements Part {
    /** Gives a capitalized word the case of the pattern. */
    String inCase(String word) {
      if (spelling.equals(pattern)) {
        return word.toUpperCase(Locale.ROOT);
      }
      return Character.isLowerCase(spelling.charAt(0)) ? word.toLowerCase(Locale.ROOT) : word;
    }
  }

  static DateTimeTemplate of(String template) {
    return CACHE.get(template);
  }

  private static DateTimeTemplate parse(String template) {
    List<Part> parts = new ArrayList<>();
    int index = 0;
    while (index < template.length()) {
      String prefix = TemplateText.findAt(template, index, List.of("FM", "fm", "TM", "tm"));
      index += prefix.length();
      String spelling = TemplateText.findAt(template, index, SPELLINGS);
      if (!spelling.isEmpty()) {
        String suffix =
            TemplateText.findAt(template, index + spelling.length(), List.of("TH", "th", "SP"));
        index += spelling.length() + suffix.length();
        parts.add(
            new Field(
                spelling.toUpperCase(Locale.ROOT),
                spelling,
                prefix.equalsIgnoreCase("FM"),
                prefix.equalsIgnoreCase("TM"),
                suffix.equals("SP") ? "" : suffix));
      } else if (index < template.length()) {
        boolean quoted = template.charAt(index) == '"';
        StringBuilder text = new StringBuilder();
        index = TemplateText.readLiteral(template, index, text);
        text.codePoints()
            .forEach(c -> parts.add(new Literal(Character.toString(c), !quoted && isSeparator(c))));
      }
    }
    return new DateTimeTemplate(List.copyOf(parts));
  }

  static boolean isSeparator(int c) {
    return c < 0x7F && !Character.isLetterOrDigit(c) && (c >= ' ' || isSpace(c));
  }

  static boolean isSpace(int c) {
    return c == ' ' || (c >= '\t' && c <= '\r');
  }
}
