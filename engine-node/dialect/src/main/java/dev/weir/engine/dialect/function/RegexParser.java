package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.INVALID_PARAMETER;
import static dev.weir.engine.analyzer.function.FunctionException.INVALID_REGULAR_EXPRESSION;
import static dev.weir.engine.analyzer.function.FunctionException.NOT_SUPPORTED;
import static dev.weir.engine.analyzer.function.FunctionException.quote;

import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.dialect.function.CharacterSet.Member;
import dev.weir.engine.dialect.function.RegexNode.Anchor;
import dev.weir.engine.dialect.function.RegexNode.Choice;
import dev.weir.engine.dialect.function.RegexNode.Greed;
import dev.weir.engine.dialect.function.RegexNode.Group;
import dev.weir.engine.dialect.function.RegexNode.Lookaround;
import dev.weir.engine.dialect.function.RegexNode.Repeat;
import dev.weir.engine.dialect.function.RegexNode.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses PostgreSQL's advanced regular expressions, except for back references, which can take
 * exponential time. Not thread-safe.
 */
final class RegexParser {
  private static final int DEPTH_MAX = 100;
  private static final int REPEAT_MAX = 255;
  private static final Member NEWLINE = Member.range('\n', '\n');
  private static final Pattern OPTIONS = Pattern.compile("\\(\\?([a-z]+)\\)");
  private static final Pattern QUANTIFIER =
      Pattern.compile("(?:[*+?]|\\{(\\d{1,3})(,(\\d{1,3})?)?})(\\?)?");
  private static final Pattern CODE =
      Pattern.compile("u(\\p{XDigit}{4})|U(\\p{XDigit}{8})|x(\\p{XDigit}{1,8})|(0[0-7]{0,2})");

  private final String pattern;
  private int position;
  private int groups;
  private boolean global;
  private boolean ignoreCase;
  private boolean dotMatchesNewline = true;
  private boolean multiline;
  private boolean expanded;
  private boolean literal;
  private int lookarounds;

  private RegexParser(String pattern) {
    this.pattern = pattern;
  }

  static Regex parse(String pattern, String flags) {
    return new RegexParser(pattern).parse(flags);
  }

  private Regex parse(String flags) {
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
    RegexNode root = alternation(0);
    if (position < pattern.length()) {
      throw invalid("parentheses () not balanced");
    }
    return new Regex(root, groups, global, Re2Pattern.find(root, ignoreCase));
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

  private RegexNode alternation(int depth) {
    if (depth > DEPTH_MAX) {
      throw invalid("regular expression is too complex");
    }
    List<RegexNode> branches = new ArrayList<>(List.of(branch(depth)));
    while (accept("|")) {
      branches.add(branch(depth));
    }
    return branches.size() == 1 ? branches.getFirst() : new Choice(branches);
  }

  private RegexNode branch(int depth) {
    List<RegexNode> items = new ArrayList<>();
    while (skipIgnored() && (literal || "|)".indexOf(pattern.charAt(position)) < 0)) {
      RegexNode atom = literal ? character(take()) : atom(depth);
      items.add(
          literal || atom instanceof Anchor || atom instanceof Lookaround
              ? atom
              : quantified(atom));
    }
    return new Sequence(items);
  }

  private RegexNode quantified(RegexNode atom) {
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
    if (max == 0 || (quantifier.group(1) != null && quantifier.group(2) == null)) {
      return min == 0 ? new Sequence(List.of()) : new Repeat(atom, min, min, Greed.NONE);
    }
    return new Repeat(
        atom,
        min,
        quantifier.group().startsWith("?") ? 1 : quantifier.group(3) == null ? -1 : max,
        quantifier.group(4) == null ? Greed.LONGEST : Greed.SHORTEST);
  }

  private boolean atQuantifier() {
    return "*+?".indexOf(peek(0)) >= 0 || (peek(0) == '{' && TemplateText.isDigit(peek(1)));
  }

  private RegexNode atom(int depth) {
    if (atQuantifier()) {
      throw invalid("quantifier operand invalid");
    }
    if (accept("[[:<:]]")) {
      return Anchor.WORD_START;
    }
    if (accept("[[:>:]]")) {
      return Anchor.WORD_END;
    }
    int c = take();
    return switch (c) {
      case '(' -> group(depth);
      case '[' -> bracket();
      case '.' -> new CharacterSet(dotMatchesNewline ? List.of() : List.of(NEWLINE), true, false);
      case '^' -> multiline ? Anchor.LINE_START : Anchor.TEXT_START;
      case '$' -> multiline ? Anchor.LINE_END : Anchor.TEXT_END;
      case '\\' -> escape();
      default -> character(c);
    };
  }

  private RegexNode group(int depth) {
    for (String kind : List.of("?=", "?!", "?<=", "?<!")) {
      if (accept(kind)) {
        lookarounds++;
        RegexNode body = enclosed(depth);
        lookarounds--;
        return new Lookaround(body, !kind.contains("<"), kind.endsWith("!"));
      }
    }
    if (accept("?:") || lookarounds > 0) {
      return enclosed(depth);
    }
    int number = ++groups;
    return new Group(enclosed(depth), number);
  }

  private RegexNode enclosed(int depth) {
    RegexNode body = alternation(depth + 1);
    if (!accept(")")) {
      throw invalid("parentheses () not balanced");
    }
    return body;
  }

  private RegexNode escape() {
    char c = peek(0);
    if ("dDsSwWAZmMyY".indexOf(c) < 0) {
      return character(escapedCharacter());
    }
    position++;
    Member shorthand = CharacterSet.findShorthand(Character.toLowerCase(c));
    if (shorthand != null) {
      return new CharacterSet(List.of(shorthand), Character.isUpperCase(c), false);
    }
    return switch (c) {
      case 'A' -> Anchor.TEXT_START;
      case 'Z' -> Anchor.TEXT_END;
      case 'm' -> Anchor.WORD_START;
      case 'M' -> Anchor.WORD_END;
      case 'y' -> Anchor.WORD_BOUNDARY;
      default -> Anchor.NO_WORD_BOUNDARY;
    };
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

  private RegexNode bracket() {
    boolean negated = accept("^");
    List<Member> members =
        new ArrayList<>(negated && !dotMatchesNewline ? List.of(NEWLINE) : List.of());
    do {
      if (pattern.startsWith("[.", position) || pattern.startsWith("[=", position)) {
        throw unsupported("a collating element or equivalence class");
      }
      members.add(member());
    } while (!accept("]"));
    return new CharacterSet(members, negated, ignoreCase);
  }

  private Member member() {
    if (accept("[:")) {
      int end = pattern.indexOf(":]", position);
      Member named = end < 0 ? null : CharacterSet.findClass(pattern.substring(position, end));
      if (named == null) {
        throw invalid("invalid character class");
      }
      position = end + 2;
      return named;
    }
    Member shorthand = peek(0) == '\\' ? CharacterSet.findShorthand(peek(1)) : null;
    if (shorthand != null) {
      position += 2;
      return shorthand;
    }
    int first = accept("\\") ? escapedCharacter() : take();
    int last = first;
    if (peek(0) == '-' && peek(1) != ']') {
      position++;
      last = accept("\\") ? escapedCharacter() : take();
    }
    if (last < first) {
      throw invalid("invalid character range");
    }
    return Member.range(first, last);
  }

  private RegexNode character(int c) {
    return new CharacterSet(List.of(Member.range(c, c)), false, ignoreCase);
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
