package dev.weir.engine.dialect.literal;

import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.analyzer.syntax.Fragment;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An array in PostgreSQL's text format, such as <code>{a,"b c",NULL}</code>.
 *
 * @param elements strings and nulls, or else arrays
 */
public record ArrayLiteral(List<@Nullable Object> elements) {
  /** As in PostgreSQL. */
  private static final int DIMENSIONS_MAX = 6;

  public static ArrayLiteral parse(String text) {
    ArrayLiteral array = find(text);
    if (array == null) {
      throw LiteralErrors.invalid(
          FunctionException.INVALID_TEXT, "array", text, "Write an array as '{a,\"b c\",NULL}'.");
    }
    return array;
  }

  /** Returns null if the text is absent or not an array. */
  public static @Nullable ArrayLiteral find(@Nullable String text) {
    if (text == null) {
      return null;
    }
    Reader reader = new Reader(text);
    ArrayLiteral array = reader.accept('{') ? reader.array(1) : null;
    return reader.isAtEnd() ? array : null;
  }

  public boolean isEmpty() {
    return elements.isEmpty();
  }

  public boolean isNested() {
    return !isEmpty() && elements.getFirst() instanceof ArrayLiteral;
  }

  /** Returns the strings of all dimensions. */
  public Stream<String> texts() {
    return elements.stream()
        .filter(Objects::nonNull)
        .flatMap(
            each ->
                each instanceof ArrayLiteral array ? array.texts() : Stream.of(each.toString()));
  }

  public Fragment toList(Function<String, Fragment> conversion) {
    return Fragment.call("list_value", toFragments(conversion));
  }

  public List<Fragment> toFragments(Function<String, Fragment> conversion) {
    List<Fragment> fragments = new ArrayList<>();
    for (Object element : elements) {
      fragments.add(
          switch (element) {
            case null -> Fragment.NULL;
            case ArrayLiteral array -> array.toList(conversion);
            default -> conversion.apply(element.toString());
          });
    }
    return fragments;
  }

  private static final class Reader {
    private final String text;
    private int position;

    Reader(String text) {
      this.text = text;
    }

    /** Reads what follows an opening brace. */
    @Nullable ArrayLiteral array(int dimension) {
      List<@Nullable Object> elements = new ArrayList<>();
      if (accept('}')) {
        return new ArrayLiteral(elements);
      }
      boolean nested = !isAtEnd() && text.charAt(position) == '{';
      do {
        if (nested) {
          ArrayLiteral inner =
              dimension < DIMENSIONS_MAX && accept('{') ? array(dimension + 1) : null;
          if (inner == null) {
            return null;
          }
          elements.add(inner);
        } else if (!readElement(elements)) {
          return null;
        }
      } while (accept(','));
      return accept('}') ? new ArrayLiteral(elements) : null;
    }

    private boolean readElement(List<@Nullable Object> elements) {
      boolean quoted = accept('"');
      boolean escaped = false;
      StringBuilder value = new StringBuilder();
      int length = 0;
      while (position < text.length()
          && (quoted ? "\"" : ",{}\"").indexOf(text.charAt(position)) < 0) {
        boolean escape = text.charAt(position) == '\\' && position + 1 < text.length();
        position += escape ? 1 : 0;
        escaped |= escape;
        char c = text.charAt(position++);
        value.append(c);
        length = quoted || escape || !isSpace(c) ? value.length() : length;
      }
      String element = value.substring(0, length);
      elements.add(!quoted && !escaped && element.equalsIgnoreCase("NULL") ? null : element);
      return quoted ? accept('"') : length > 0;
    }

    boolean accept(char expected) {
      boolean found = !isAtEnd() && text.charAt(position) == expected;
      position += found ? 1 : 0;
      return found;
    }

    /** Skips whitespace. */
    boolean isAtEnd() {
      while (position < text.length() && isSpace(text.charAt(position))) {
        position++;
      }
      return position == text.length();
    }

    private static boolean isSpace(char c) {
      return c == ' ' || (c >= '\t' && c <= '\r');
    }
  }
}
