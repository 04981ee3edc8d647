package dev.weir.contracts.caller;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.meta.v1.AttributeValues;
import dev.weir.contracts.meta.v1.Principal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rules and encodings of user attributes, the named values that row filters read. An attribute
 * has a lowercase name and at least one string; a single string is a list of one. Stateless.
 */
public final class UserAttributes {
  /** Maximum number of attributes from one source: an administrator, claims or a guest token. */
  public static final int ATTRIBUTES_MAX = 32;

  /** Maximum number of values of one attribute. */
  public static final int VALUES_MAX = 1_000;

  /** Maximum total length of the values from one source. Every request carries them. */
  public static final int CHARACTERS_MAX = 16_384;

  private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_]{0,62}");
  private static final int DIGEST_BYTES = 16;

  private UserAttributes() {}

  /** Returns the attributes that apply to a principal. */
  public static Map<String, List<String>> of(Principal principal) {
    return decode(principal.getAttributesMap());
  }

  /** Converts attributes from their protocol form, sorted by name. */
  public static Map<String, List<String>> decode(Map<String, AttributeValues> messages) {
    Map<String, List<String>> attributes = new TreeMap<>();
    messages.forEach((name, values) -> attributes.put(name, List.copyOf(values.getValuesList())));
    return Collections.unmodifiableMap(attributes);
  }

  /** Converts attributes to their protocol form. */
  public static Map<String, AttributeValues> encode(Map<String, List<String>> attributes) {
    Map<String, AttributeValues> messages = new TreeMap<>();
    attributes.forEach(
        (name, values) ->
            messages.put(name, AttributeValues.newBuilder().addAllValues(values).build()));
    return messages;
  }

  /**
   * Validates attributes, each a string or a list of strings, and returns them sorted by name. An
   * empty list is a missing attribute.
   *
   * @throws WeirException BAD_REQUEST
   */
  public static Map<String, List<String>> check(@Nullable Map<String, ?> given) {
    if (given == null) {
      return Map.of();
    }
    Map<String, List<String>> attributes = new TreeMap<>();
    given.forEach((name, value) -> attributes.put(checkName(name), checkValues(name, value)));
    attributes.values().removeIf(List::isEmpty);
    requireAtMost(attributes.size(), ATTRIBUTES_MAX, "attributes");
    requireAtMost(
        attributes.values().stream().flatMap(List::stream).mapToLong(String::length).sum(),
        CHARACTERS_MAX,
        "characters in the attributes' values");
    return Collections.unmodifiableMap(attributes);
  }

  /** Like {@link #check}, but an empty list or null is retained as the removal of an attribute. */
  public static Map<String, AttributeValues> encodeChanges(Map<String, ?> given) {
    Map<String, List<String>> changes = new TreeMap<>();
    given.forEach(
        (name, value) ->
            changes.put(checkName(name), value == null ? List.of() : checkValues(name, value)));
    return encode(changes);
  }

  /** Returns the name, or throws BAD_REQUEST if no attribute can have it. */
  public static String checkName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'%.80s' is not a valid attribute name.".formatted(name),
          "Use up to 63 lowercase letters, digits and underscores, and do not start with a digit.");
    }
    return name;
  }

  /** Returns a hash that distinguishes sets of attributes; empty if there are none. */
  public static String digest(Map<String, List<String>> attributes) {
    StringBuilder canonical = new StringBuilder();
    // No name or value contains a control character.
    new TreeMap<>(attributes)
        .forEach(
            (name, values) -> canonical.append(name + "\t" + String.join("\t", values) + "\n"));
    return attributes.isEmpty() ? "" : Sha256.hex(canonical.toString(), DIGEST_BYTES);
  }

  private static List<String> checkValues(String name, @Nullable Object value) {
    List<?> values = value instanceof List<?> list ? list : Collections.singletonList(value);
    requireAtMost(values.size(), VALUES_MAX, "values in the attribute '" + name + "'");
    if (!values.stream().allMatch(each -> each instanceof String text && isPrintable(text))) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The attribute '" + name + "' is not a string or a list of strings.",
          "Put numbers in quotes. A value must not be empty or contain control characters.");
    }
    return values.stream().map(String.class::cast).distinct().toList();
  }

  /** UTF-8 encodes an unpaired surrogate as a question mark, which would be another value. */
  private static boolean isPrintable(String text) {
    return !text.isEmpty()
        && text.codePoints()
            .noneMatch(
                c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
  }

  private static void requireAtMost(long count, int max, String items) {
    if (count > max) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "There are " + count + " " + items + "; the limit is " + max + ".",
          "Store the values in a table, and read it with a subquery in the row filter.");
    }
  }
}
