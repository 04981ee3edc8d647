package dev.weir.web.draft.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Writes scalars, in the style of the scalar that they replace if possible. Pure functions. */
final class YamlScalars {
  /** Plain scalars that Kubernetes may read as a boolean or number, although SnakeYAML does not. */
  private static final Pattern AMBIGUOUS = Pattern.compile("[yYnN=]|[-+.]?[0-9][\\w.+-]*");

  private static final Pattern UNPRINTABLE =
      Pattern.compile("[\\x7F-\\x9F\\p{Zl}\\p{Zp}\\x{FEFF}\\x{FFFE}\\x{FFFF}]");

  private YamlScalars() {}

  /**
   * Writes a scalar on one line.
   *
   * @param old the source of the replaced scalar; empty for a new one
   * @param flow whether it is inside a flow collection
   */
  static String inline(JsonNode value, String old, boolean flow) {
    if (!value.isTextual()) {
      return value.isFloatingPointNumber()
          ? value.decimalValue().stripTrailingZeros().toPlainString()
          : value.toString();
    }
    String text = value.asText();
    String candidate = old.startsWith("'") ? "'" + text.replace("'", "''") + "'" : text;
    if (!old.startsWith("\"")
        && !AMBIGUOUS.matcher(candidate).matches()
        && readsAs(flow ? "{k: " + candidate + "}" : "k: " + candidate, text)) {
      return candidate;
    }
    return UNPRINTABLE
        .matcher(value.toString())
        .replaceAll(match -> "\\\\u%04x".formatted((int) match.group().charAt(0)));
  }

  /**
   * Writes a scalar of a block collection.
   *
   * @param old the source of the replaced scalar; empty for a new one
   * @param comment the rest of the replaced scalar's last line
   * @param indent the column of the collection
   */
  static String block(JsonNode value, String old, String comment, int indent) {
    boolean wasBlock = old.startsWith("|") || old.startsWith(">");
    List<String> lines = old.lines().toList();
    String suffix = wasBlock ? lines.getFirst().replaceFirst("^\\S+", "") : comment;
    String text = value.asText();
    if (value.isTextual() && !text.isBlank() && (wasBlock || text.contains("\n"))) {
      List<String> body = wasBlock ? lines.subList(1, lines.size()) : List.of();
      int column =
          body.stream()
              .filter(line -> !line.isBlank())
              .mapToInt(line -> line.length() - line.stripLeading().length())
              .min()
              .orElse(indent + 2);
      String header = (text.endsWith("\n") ? "" : "-") + suffix;
      String folded = ">" + header + indent(fold(text.strip(), body), column);
      if (old.startsWith(">") && readsAs("k: " + folded + "\n", text)) {
        return folded;
      }
      String literal = "|" + header + indent(text.lines().toList(), column);
      if (readsAs("k: " + literal + "\n", text)) {
        return literal;
      }
    }
    return inline(value, old, false) + suffix;
  }

  /** Breaks a string into lines, reusing the old lines that it starts and ends with. */
  private static List<String> fold(String text, List<String> old) {
    List<String> lines = new ArrayList<>();
    String rest = text;
    for (String line : old) {
      if (!rest.startsWith(line.strip() + " ")) {
        break;
      }
      lines.add(line.strip());
      rest = rest.substring(line.strip().length() + 1);
    }
    int middle = lines.size();
    for (String line : old.reversed()) {
      if (!rest.endsWith(" " + line.strip())) {
        break;
      }
      lines.add(middle, line.strip());
      rest = rest.substring(0, rest.length() - line.strip().length() - 1);
    }
    lines.add(middle, rest);
    return lines;
  }

  private static String indent(List<String> lines, int column) {
    return lines.stream()
        .map(line -> line.isEmpty() ? "\n" : "\n" + " ".repeat(column) + line)
        .collect(Collectors.joining());
  }

  /** Returns whether the YAML is a mapping whose only value is the expected string. */
  private static boolean readsAs(String yaml, String expected) {
    try {
      return !UNPRINTABLE.matcher(yaml).find()
          && new Yaml().compose(new StringReader(yaml)) instanceof MappingNode mapping
          && mapping.getValue().size() == 1
          && mapping.getValue().getFirst().getValueNode() instanceof ScalarNode scalar
          && scalar.getTag().equals(Tag.STR)
          && scalar.getValue().equals(expected);
    } catch (YAMLException | NumberFormatException e) {
      // SnakeYAML throws the latter for an incomplete escape sequence.
      return false;
    }
  }
}
