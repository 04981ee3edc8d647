package dev.weir.web.draft.yaml;

import java.util.List;
import java.util.Optional;

/**
 * A YAML node with its position in the source text. Aliases are not resolved.
 *
 * @param start the offset of its first character, after any anchor or tag
 * @param end the offset after its last character; a block collection includes the rest of the line
 * @param value the value of a scalar; otherwise empty
 * @param children the items of a sequence, or the alternating keys and values of a mapping
 */
record YamlNode(
    Type type, boolean flow, int start, int end, String value, List<YamlNode> children) {

  enum Type {
    SCALAR,
    ALIAS,
    MAPPING,
    SEQUENCE
  }

  Optional<YamlNode> find(String key) {
    for (int i = 0; type == Type.MAPPING && i < children.size(); i += 2) {
      if (children.get(i).value.equals(key)) {
        return Optional.of(children.get(i + 1));
      }
    }
    return Optional.empty();
  }

  /** Returns the scalar under a key, or an empty string. */
  String scalar(String key) {
    return find(key).map(YamlNode::value).orElse("");
  }

  boolean isBlockCollection() {
    return !flow && !children.isEmpty();
  }
}
