package dev.weir.engine.execution.function;

import static dev.weir.engine.analyzer.function.FunctionException.INVALID_PARAMETER;
import static dev.weir.engine.analyzer.function.FunctionException.INVALID_REGULAR_EXPRESSION;
import static dev.weir.engine.analyzer.function.FunctionException.NOT_SUPPORTED;
import static dev.weir.engine.analyzer.function.FunctionException.quote;

import dev.weir.engine.analyzer.function.FunctionException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates PostgreSQL's advanced regular expressions for RE2, which matches in linear time and
 * therefore has neither back references nor lookaround. Not thread-safe.
 */
final class RegexTranslator {
  private static final int DEPTH_MAX = 100;
  private static final int REPEAT_MAX = 255;
  private static final Pattern OPTIONS = Pattern.compile("\\(\\?([a-z]+)\\)");
  private static final Pattern QUANTIFIER =
      Pattern.compile("(?:[*+?]|\\{(\\d{1,3})(,(\\d{1,3})?)?})(\\?)?");
  private static final Pattern CODE =
      Pattern.compile("u(\\p{XDigit}{4})|U(\\p{XDigit}{8})|x(\\p{XDigit}{1,8})|(0[0-7]{0,2})");
  private static final String WORD = "\\p{L}\\p{Nd}_";
  private static final String NOT_WORD =
      "\\p{Pd}\\p{Ps}\\p{Pe}\\p{Pi}\\p{Pf}\\p{Po}\\p{S}\\p{Z}\\p{C}\\p{M}\\p{Nl}\\p{No}";
  private static final String SPACE =
      "\\t-\\r \\x{1680}\\x{2000}-\\x{2006}\\x{2008}-\\x{200a}\\x{2028}\\x{2029}\\x{205f}\\x{3000}";

  /** The named classes, which include non-ASCII letters in a UTF-8 database. */
  private static final Map<String, String> CLASSES =
      Map.ofEntries(
          Map.entry("alpha", "\\p{L}"),
          Map.entry("alnum", "\\p{L}\\p{Nd}"),
          Map.entry("upper", "\\p{Lu}"),
          Map.entry("lower", "\\p{Ll}"),
          Map.entry("word", WORD),
          Map.entry("space", SPACE),
          Map.entry("digit", "0-9"),
          Map.entry("xdigit", "[:xdigit:]"),
          Map.entry("blank", "\\t "),
          Map.entry("ascii", "[:ascii:]"),
          Map.entry("cntrl", "\\p{Cc}"),
          Map.entry("punct", "\\p{P}\\p{S}"),
          Map.entry("graph", "\\p{L}\\p{M}\\p{N}\\p{P}\\p{S}"),
          Map.entry("print", "\\p{L}\\p{M}\\p{N}\\p{P}\\p{S}\\p{Zs}"));

  /**
   * A translated part of the expression.
   *
   * @param literalLength the number of characters if it is a plain string, otherwise -1
   * @param startsWord whether every match starts with a word character
   * @param endsWord whether every match ends with a word character
   */
  private record Piece(
      String text, boolean matchesEmpty, int literalLength, boolean startsWord, boolean endsWord) {
    static Piece character(String text, boolean word) {
      return new Piece(text, false, -1, word, word);
    }

    static Piece constraint(String text) {
      return new Piece(text, true, -1, false, false);
    }
  }

  private static final Piece WORD_START = Piece.constraint("(?:\\b)");
  private static final Piece WORD_END = Piece.constraint("(?:(?:\\b))");

  private final String pattern;
  private int position;
  private int groups;
  private boolean global;
  private boolean ignoreCase;
  private boolean dotMatchesNewline = true;
  private boolean multiline;
  private boolean expanded;
  private boolean literal;
  private boolean repeats;
  private boolean looksBack;
  private boolean greedy;
  private boolean reluctant;

  private RegexTranslator(String pattern) {
    this.pattern = pattern;
  }

  static Regex translate(String pattern, String flags) {
    return new RegexTranslator(pattern).translate(flags);
  }

  private Regex translate(String flags) {
    global = flags.contains("g");
    setOptions(flags.replace("g", ""));
    if (!literal && !accept("***:")) {
      literal = accept("***=");
    }
    Matcher options = OPTIONS.matcher(pattern).region(position, pattern.length());
    if (!literal && options.lookingAt()) {
      setOptions(options.group(1));
      position = options.end();
    }
    Piece whole = alternation(0);
    if (position < pattern.length()) {
      throw invalid("parentheses () not balanced");
    }
    String modes =
        (ignoreCase ? "i" : "") + (multiline ? "m" : "") + (dotMatchesNewline ? "s" : "-s");
    return new Regex(
        "(?" + modes + ")" + whole.text(),
        groups,
        global,
        whole.matchesEmpty(),
        repeats,
        looksBack,
        greedy && reluctant);
  }

  private void setOptions(String options) {
    for (int i = 0; i < options.length(); i++) {
      char option = options.charAt(i);
      switch (option) {
        case 'i', 'c' -> ignoreCase = option == 'i';
        case 'x', 't' -> expanded = option == 'x';
        case 'q' -> literal = true;
        case 'n', 'm', 'p', 'w', 's' -> {
          dotMatchesNewline = option == 's' || option == 'w';
          multiline = option != 's' && option != 'p';
        }
        case 'b', 'e' -> throw unsupported("the option " + option);
        default ->
            throw new FunctionException(
                INVALID_PARAMETER,
                "invalid regular expression option: " + quote(String.valueOf(option)));
      }
    }
  }

  private Piece alternation(int depth) {
    if (depth > DEPTH_MAX) {
      throw invalid("regular expression is too complex");
    }
    List<Piece> branches = new ArrayList<>(List.of(branch(depth)));
    while (accept("|")) {
      branches.add(branch(depth));
    }
    // PostgreSQL prefers the longest alternative, and RE2 the first.
    if (branches.stream().allMatch(branch -> branch.literalLength() >= 0)) {
      branches.sort(Comparator.comparingInt(Piece::literalLength).reversed());
    }
    repeats |= branches.size() > 1 && branches.stream().anyMatch(branch -> !branch.matchesEmpty());
    return new Piece(
        branches.stream().map(Piece::text).collect(Collectors.joining("|")),
        branches.stream().anyMatch(Piece::matchesEmpty),
        -1,
        branches.stream().allMatch(Piece::startsWord),
        branches.stream().allMatch(Piece::endsWord));
  }

  private Piece branch(int depth) {
    List<Piece> pieces = new ArrayList<>();
    while (skipIgnored() && (literal || "|)".indexOf(pattern.charAt(position)) < 0)) {
      pieces.add(literal ? character(take()) : quantified(atom(depth)));
    }
    for (int i = 0; i < pieces.size(); i++) {
      // RE2 has only the boundary that is either the start or the end of a word.
      if ((pieces.get(i).equals(WORD_START)
              && (i + 1 == pieces.size() || !pieces.get(i + 1).startsWord()))
          || (pieces.get(i).equals(WORD_END) && (i == 0 || !pieces.get(i - 1).endsWord()))) {
        throw unsupported("\\m or \\M without an adjacent word character");
      }
    }
    return new Piece(
        pieces.stream().map(Piece::text).collect(Collectors.joining()),
        pieces.stream().allMatch(Piece::matchesEmpty),
        pieces.stream().allMatch(piece -> piece.literalLength() == 1) ? pieces.size() : -1,
        !pieces.isEmpty() && pieces.getFirst().startsWord(),
        !pieces.isEmpty() && pieces.getLast().endsWord());
  }

  private Piece quantified(Piece atom) {
    if (!skipIgnored() || !atQuantifier()) {
      return atom;
    }
    Matcher quantifier = QUANTIFIER.matcher(pattern).region(position, pattern.length());
    if (!quantifier.lookingAt()) {
      throw invalid("invalid repetition count(s)");
    }
    position = quantifier.end();
    int min =
        quantifier.group(1) != null
            ? Integer.parseInt(quantifier.group(1))
            : quantifier.group().startsWith("+") ? 1 : 0;
    int max = quantifier.group(3) == null ? REPEAT_MAX : Integer.parseInt(quantifier.group(3));
    if (min > max || max > REPEAT_MAX) {
      throw invalid("invalid repetition count(s)");
    }
    if (quantifier.group(1) == null || quantifier.group(2) != null) {
      repeats = true;
      greedy |= quantifier.group(4) == null;
      reluctant |= quantifier.group(4) != null;
    }
    return new Piece(
        atom.text() + quantifier.group(),
        atom.matchesEmpty() || min == 0,
        -1,
        atom.startsWord() && min > 0,
        atom.endsWord() && min > 0);
  }

  private boolean atQuantifier() {
    return "*+?".indexOf(peek(0)) >= 0 || (peek(0) == '{' && TemplateText.isDigit(peek(1)));
  }

  private Piece atom(int depth) {
    if (atQuantifier()) {
      throw invalid("quantifier operand invalid");
    }
    if (accept("[[:<:]]")) {
      return boundary(WORD_START);
    }
    if (accept("[[:>:]]")) {
      return boundary(WORD_END);
    }
    int c = take();
    return switch (c) {
      case '(' -> group(depth);
      case '[' -> bracket();
      case '.' -> Piece.character(".", false);
      case '^' -> boundary(Piece.constraint("^"));
      case '$' -> Piece.constraint("$");
      case '\\' -> escape();
      default -> character(c);
    };
  }

  private Piece group(int depth) {
    if (accept("?=") || accept("?!") || accept("?<=") || accept("?<!")) {
      throw unsupported("a lookahead or lookbehind constraint");
    }
    boolean captures = !accept("?:");
    groups += captures ? 1 : 0;
    Piece inner = alternation(depth + 1);
    if (!accept(")")) {
      throw invalid("parentheses () not balanced");
    }
    return new Piece(
        (captures ? "(" : "(?:") + inner.text() + ")",
        inner.matchesEmpty(),
        -1,
        inner.startsWord(),
        inner.endsWord());
  }

  private Piece escape() {
    char c = peek(0);
    if ("dDsSwWAZmMyY".indexOf(c) < 0) {
      return character(escapedCharacter());
    }
    position++;
    return switch (c) {
      case 'd', 'w', 's' -> Piece.character("[" + shorthand(c) + "]", c != 's');
      case 'D', 'W', 'S' ->
          Piece.character("[^" + shorthand(Character.toLowerCase(c)) + "]", false);
      case 'A' -> boundary(Piece.constraint("\\A"));
      case 'Z' -> Piece.constraint("\\z");
      case 'm' -> boundary(WORD_START);
      case 'M' -> boundary(WORD_END);
      default -> boundary(Piece.constraint(c == 'y' ? "\\b" : "\\B"));
    };
  }

  private Piece boundary(Piece constraint) {
    looksBack = true;
    return constraint;
  }

  private static String shorthand(char letter) {
    return letter == 'd' ? "0-9" : letter == 'w' ? WORD : SPACE;
  }

  private int escapedCharacter() {
    Matcher code = CODE.matcher(pattern).region(position, pattern.length());
    if (code.lookingAt()) {
      position = code.end();
      long value =
          code.group(4) == null
              ? Long.parseLong(code.group().substring(1), 16)
              : Long.parseLong(code.group(), 8);
      if (value > Character.MAX_CODE_POINT) {
        throw invalid("invalid escape \\ sequence");
      }
      return (int) value;
    }
    int c = take();
    int control = "abBefnrtv".indexOf(c);
    if (control >= 0) {
      return "\007\b\\\033\f\n\r\t\013".charAt(control);
    }
    if (c == 'c') {
      return take() & 0x1F;
    }
    if (TemplateText.isDigit(c)) {
      throw unsupported("a back reference");
    }
    if (c < 0x80 && Character.isLetter(c)) {
      throw invalid("invalid escape \\ sequence");
    }
    return c;
  }

  private Piece bracket() {
    boolean negated = accept("^");
    StringBuilder members = new StringBuilder(negated && !dotMatchesNewline ? "\\n" : "");
    boolean word = !negated;
    do {
      if (pattern.startsWith("[.", position) || pattern.startsWith("[=", position)) {
        throw unsupported("a collating element or equivalence class");
      }
      if (accept("[:")) {
        int end = pattern.indexOf(":]", position);
        String name = end < 0 ? "" : pattern.substring(position, end);
        if (!CLASSES.containsKey(name)) {
          throw invalid("invalid character class");
        }
        members.append(CLASSES.get(name));
        word &= name.matches("alpha|alnum|upper|lower|word|x?digit");
        position = end + 2;
      } else if (peek(0) == '\\' && "dswDSW".indexOf(peek(1)) >= 0) {
        char letter = peek(1);
        members.append(
            Character.isLowerCase(letter)
                ? shorthand(letter)
                : letter == 'W' ? NOT_WORD : "\\" + letter);
        word &= letter == 'd' || letter == 'w';
        position += 2;
      } else {
        word &= range(members);
      }
    } while (!accept("]"));
    return Piece.character((negated ? "[^" : "[") + members + "]", word);
  }

  /** Appends one character or a range, and returns whether it has only word characters. */
  private boolean range(StringBuilder members) {
    int first = accept("\\") ? escapedCharacter() : take();
    int last = first;
    if (peek(0) == '-' && peek(1) != ']') {
      position++;
      last = accept("\\") ? escapedCharacter() : take();
    }
    if (last < first) {
      throw invalid("invalid character range");
    }
    members.append(spell(first)).append(last == first ? "" : "-" + spell(last));
    return isWord(first)
        && Character.getType(first) == Character.getType(last)
        && last - first < 26;
  }

  private static Piece character(int c) {
    return new Piece(spell(c), false, 1, isWord(c), isWord(c));
  }

  private static String spell(int c) {
    return isWord(c) ? Character.toString(c) : "\\x{" + Integer.toHexString(c) + "}";
  }

  private static boolean isWord(int c) {
    return c == '_' || Character.isLetterOrDigit(c);
  }

  /** Skips comments, and the white space of the expanded syntax. Returns whether text remains. */
  private boolean skipIgnored() {
    while (!literal && position < pattern.length()) {
      if (expanded && Character.isWhitespace(peek(0))) {
        position++;
      } else if ((expanded && peek(0) == '#') || pattern.startsWith("(?#", position)) {
        int end = pattern.indexOf(peek(0) == '#' ? '\n' : ')', position);
        position = end < 0 ? pattern.length() : end + 1;
      } else {
        break;
      }
    }
    return position < pattern.length();
  }

  private boolean accept(String text) {
    boolean found = pattern.startsWith(text, position);
    position += found ? text.length() : 0;
    return found;
  }

  private int take() {
    if (position >= pattern.length()) {
      throw invalid("it ends within an escape or brackets");
    }
    int c = pattern.codePointAt(position);
    position += Character.charCount(c);
    return c;
  }

  private char peek(int ahead) {
    return position + ahead < pattern.length() ? pattern.charAt(position + ahead) : 0;
  }

  private static FunctionException invalid(String cause) {
    return new FunctionException(
        INVALID_REGULAR_EXPRESSION, "invalid regular expression: " + cause);
  }

  private static FunctionException unsupported(String construct) {
    return new FunctionException(
        NOT_SUPPORTED,
        construct + " is not supported in a regular expression",
        "Rewrite the pattern without it, or combine two conditions.");
  }
}
