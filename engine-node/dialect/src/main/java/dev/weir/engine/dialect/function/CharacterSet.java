package dev.weir.engine.dialect.function;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The characters that one position of a regular expression accepts. Immutable. */
final class CharacterSet implements RegexNode {
  private static final int NON_ASCII = 128;

  private static final String NOT_SPACE =
      "\\x00-\\x08\\x0e-\\x1f!-\\x{167f}\\x{1681}-\\x{1fff}\\x{2007}\\x{200b}-\\x{2027}"
          + "\\x{202a}-\\x{205e}\\x{2060}-\\x{2fff}\\x{3001}-\\x{10ffff}";
  private static final String SPACE =
      "\\t-\\r \\x{1680}\\x{2000}-\\x{2006}\\x{2008}-\\x{200a}\\x{2028}\\x{2029}\\x{205f}\\x{3000}";

  /** Vowel signs and the like. RE2 knows only general categories, which do not separate them. */
  private static final String OTHER_ALPHABETIC =
      listRanges(c -> Character.isAlphabetic(c) && !Character.isLetter(c));

  private static final Member WORD =
      Member.of("\\p{L}\\p{Nd}_" + OTHER_ALPHABETIC, CharacterSet::isWord);
  private static final Member NOT_WORD =
      Member.of(
          "\\p{Pd}\\p{Ps}\\p{Pe}\\p{Pi}\\p{Pf}\\p{Po}\\p{Sm}\\p{Sc}\\p{Sk}\\p{Z}\\p{C}\\p{Me}\\p{No}"
              + listRanges(c -> hasMixedCategory(c) && !isWord(c)),
          c -> !isWord(c));

  /** The named classes, which include non-ASCII letters in a UTF-8 database. */
  private static final Map<String, Member> CLASSES =
      Map.ofEntries(
          Map.entry(
              "alpha",
              Member.of(
                  "\\p{L}" + OTHER_ALPHABETIC + listRanges(CharacterSet::isOtherDigit),
                  c -> Character.isAlphabetic(c) || isOtherDigit(c))),
          Map.entry(
              "alnum", Member.of("\\p{L}\\p{Nd}" + OTHER_ALPHABETIC, c -> c != '_' && isWord(c))),
          Map.entry("upper", Member.of("\\p{Lu}")),
          Map.entry("lower", Member.of("\\p{Ll}")),
          Map.entry("word", WORD),
          Map.entry("space", Member.of(SPACE)),
          Map.entry("digit", Member.of("0-9")),
          Map.entry("xdigit", Member.of("0-9A-Fa-f")),
          Map.entry("blank", Member.of("\\t ")),
          Map.entry("ascii", Member.of("\\x00-\\x7f")),
          Map.entry("cntrl", Member.of("\\p{Cc}")),
          Map.entry("punct", Member.of("\\p{P}\\p{S}")),
          Map.entry("graph", Member.of("\\p{L}\\p{M}\\p{N}\\p{P}\\p{S}")),
          Map.entry("print", Member.of("\\p{L}\\p{M}\\p{N}\\p{P}\\p{S}\\p{Zs}")));

  private static final Map<Character, Member> SHORTHANDS =
      Map.of(
          'd',
          Member.of("0-9"),
          'w',
          WORD,
          's',
          Member.of(SPACE),
          'D',
          Member.of("\\D"),
          'W',
          NOT_WORD,
          'S',
          Member.of(NOT_SPACE));

  /**
   * A range or a class within brackets.
   *
   * @param outline see {@link CharacterSet#outline}
   */
  record Member(String re2, IntPredicate test, BitSet outline) {
    static Member range(int first, int last) {
      BitSet outline = new BitSet();
      outline.set(Math.min(first, NON_ASCII), Math.min(last, NON_ASCII) + 1);
      return new Member(
          spell(first) + (last == first ? "" : "-" + spell(last)),
          c -> c >= first && c <= last,
          outline);
    }

    /** Reads a class in the syntax that RE2 and Java share. */
    private static Member of(String text) {
      Pattern pattern = Pattern.compile("[" + text + "]");
      return of(text, c -> pattern.matcher(Character.toString(c)).matches());
    }

    private static Member of(String text, IntPredicate test) {
      BitSet outline = new BitSet();
      IntStream.range(0, NON_ASCII).filter(test).forEach(outline::set);
      outline.set(NON_ASCII, text.contains("\\"));
      return new Member(text, test, outline);
    }

    private static String spell(int c) {
      return isWord(c) ? Character.toString(c) : "\\x{" + Integer.toHexString(c) + "}";
    }
  }

  private final List<Member> members;
  private final boolean negated;
  private final boolean ignoreCase;
  private final BitSet outline = new BitSet();

  CharacterSet(List<Member> members, boolean negated, boolean ignoreCase) {
    this.members = List.copyOf(members);
    this.negated = negated;
    this.ignoreCase = ignoreCase;
    members.forEach(member -> outline.or(member.outline()));
    for (int c = 'a'; ignoreCase && c <= 'z'; c++) {
      if (outline.get(c) || outline.get(Character.toUpperCase(c))) {
        outline.set(c);
        outline.set(Character.toUpperCase(c));
      }
    }
    if (negated) {
      outline.flip(0, NON_ASCII);
      outline.set(NON_ASCII);
    }
  }

  static @Nullable Member findClass(String name) {
    return CLASSES.get(name);
  }

  /** Returns the class that a letter denotes after a backslash. */
  static @Nullable Member findShorthand(char letter) {
    return SHORTHANDS.get(letter);
  }

  static boolean isWord(int c) {
    return c == '_' || Character.isAlphabetic(c) || Character.isDigit(c);
  }

  /** The C library counts the digits of other scripts as letters. */
  private static boolean isOtherDigit(int c) {
    return c >= NON_ASCII && Character.isDigit(c);
  }

  /** Returns whether a character's general category has both word characters and others. */
  private static boolean hasMixedCategory(int c) {
    return switch (Character.getType(c)) {
      case Character.NON_SPACING_MARK,
          Character.COMBINING_SPACING_MARK,
          Character.OTHER_SYMBOL,
          Character.CONNECTOR_PUNCTUATION ->
          true;
      default -> false;
    };
  }

  /** Returns the non-ASCII characters that pass a test, as ranges for use within brackets. */
  private static String listRanges(IntPredicate test) {
    BitSet set = new BitSet();
    IntStream.rangeClosed(NON_ASCII, Character.MAX_CODE_POINT).filter(test).forEach(set::set);
    StringBuilder ranges = new StringBuilder();
    for (int first = set.nextSetBit(0), end; first >= 0; first = set.nextSetBit(end)) {
      end = set.nextClearBit(first);
      ranges.appendCodePoint(first).append('-').appendCodePoint(end - 1);
    }
    return ranges.toString();
  }

  boolean contains(int c) {
    if (c < NON_ASCII) {
      return outline.get(c);
    }
    return negated
        != (lists(c)
            || (ignoreCase
                && (lists(Character.toLowerCase(c)) || lists(Character.toUpperCase(c)))));
  }

  /** Returns the number of tests that {@link #contains} may need. */
  int cost(int c) {
    return c < NON_ASCII ? 1 : members.size();
  }

  /** Returns the ASCII characters of the set, and the bit 128 if it may have others. */
  BitSet outline() {
    return (BitSet) outline.clone();
  }

  String re2() {
    return members.isEmpty()
        ? "."
        : members.stream()
            .map(Member::re2)
            .collect(Collectors.joining("", negated ? "[^" : "[", "]"));
  }

  private boolean lists(int c) {
    for (Member member : members) {
      if (member.test().test(c)) {
        return true;
      }
    }
    return false;
  }
}
