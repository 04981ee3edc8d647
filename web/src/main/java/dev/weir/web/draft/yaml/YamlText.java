package dev.weir.web.draft.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/** YAML source text with LF line endings, and the positions of its nodes and lines. Immutable. */
final class YamlText {
  private static final int DEPTH_MAX = 100;

  /** An anchor or a tag, with the whitespace and comments after it. */
  private static final Pattern PROPERTIES = Pattern.compile("(?:[&!]\\S*+(?:\\s++|#.*+)*+)*+");

  private final String text;

  /** The offset of each code point, which is the unit of SnakeYAML's positions. */
  private final int[] offsets;

  YamlText(String text) {
    this.text = text;
    this.offsets =
        IntStream.rangeClosed(0, text.length())
            .filter(i -> i == text.length() || !Character.isLowSurrogate(text.charAt(i)))
            .toArray();
  }

  /**
   * Returns the root of each document.
   *
   * @throws YAMLException if the text is not YAML
   */
  List<YamlNode> parse() {
    Parser parser = new ParserImpl(new StreamReader(text), new LoaderOptions());
    List<YamlNode> roots = new ArrayList<>();
    while (!parser.checkEvent(Event.ID.StreamEnd)) {
      if (parser.getEvent().is(Event.ID.DocumentStart)) {
        roots.add(parseNode(parser, 0));
      }
    }
    return roots;
  }

  private YamlNode parseNode(Parser parser, int depth) {
    if (depth > DEPTH_MAX) {
      throw new YAMLException("nested too deeply");
    }
    Event event = parser.getEvent();
    int start = offsets[event.getStartMark().getIndex()];
    int end = offsets[event.getEndMark().getIndex()];
    Matcher properties = PROPERTIES.matcher(text).region(start, end);
    start = properties.lookingAt() ? properties.end() : start;
    if (event instanceof ScalarEvent scalar) {
      end = start + slice(start, end).stripTrailing().length();
      end = scalar.isLiteral() || scalar.isFolded() ? lineEnd(end) : end;
      return new YamlNode(YamlNode.Type.SCALAR, false, start, end, scalar.getValue(), List.of());
    }
    if (!(event instanceof CollectionStartEvent collection)) {
      return new YamlNode(YamlNode.Type.ALIAS, false, start, end, "", List.of());
    }
    List<YamlNode> children = new ArrayList<>();
    while (!(parser.peekEvent() instanceof CollectionEndEvent)) {
      children.add(parseNode(parser, depth + 1));
    }
    end = offsets[parser.getEvent().getEndMark().getIndex()];
    YamlNode.Type type =
        event.is(Event.ID.MappingStart) ? YamlNode.Type.MAPPING : YamlNode.Type.SEQUENCE;
    return collection.isFlow()
        ? new YamlNode(type, true, start, end, "", children)
        : new YamlNode(type, false, start, lineEnd(children.getLast().end()), "", children);
  }

  String slice(int start, int end) {
    return text.substring(start, end);
  }

  int column(int offset) {
    return offset - text.lastIndexOf('\n', offset - 1) - 1;
  }

  int lineEnd(int offset) {
    int end = text.indexOf('\n', offset);
    return end < 0 ? text.length() : end;
  }

  /** Returns the first offset from {@code offset} that is not whitespace, a comma or a comment. */
  int skipSeparators(int offset) {
    int at = offset;
    while (" \t\n,#".indexOf(text.charAt(at)) >= 0) {
      at = text.charAt(at) == '#' ? lineEnd(at) : at + 1;
    }
    return at;
  }

  /** Extends the start of an entry over the comment lines directly above it, in its column. */
  int includeComments(int start) {
    int column = column(start);
    int at = start;
    while (at > column && slice(at - column, at).isBlank()) {
      int above = text.lastIndexOf('\n', at - column - 2) + 1;
      if (!text.startsWith(" ".repeat(column) + "#", above)) {
        break;
      }
      at = above + column;
    }
    return at;
  }
}
