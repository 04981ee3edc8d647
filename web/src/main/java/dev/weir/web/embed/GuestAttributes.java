package dev.weir.web.embed;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.UserAttributes;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates the attributes that the creator of a guest token chooses. Stateless. */
final class GuestAttributes {
  /** Lower than a user's limit, because one response lists thousands of tokens. */
  private static final int CHARACTERS_MAX = 2_048;

  private GuestAttributes() {}

  /**
   * Returns the attributes to store. Fewer values can show more rows, as with NOT IN, so the guest
   * must also be limited by its creator.
   *
   * @throws WeirException BAD_REQUEST; PERMISSION_DENIED for a value that the creator lacks
   */
  static Map<String, List<String>> check(Caller creator, @Nullable Map<String, ?> requested) {
    Map<String, List<String>> attributes = UserAttributes.check(requested);
    if (attributes.values().stream().flatMap(List::stream).mapToInt(String::length).sum()
        > CHARACTERS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The attributes' values have more than " + CHARACTERS_MAX + " characters.",
          "Store the values in a table, and read it with a subquery in the row filter.");
    }
    attributes.forEach(
        (name, values) -> {
          if (!mayAssign(creator, Map.of(name, values))) {
            throw new WeirException(
                ErrorCode.PERMISSION_DENIED,
                "You can give a guest only your own values of the attribute '" + name + "'.",
                "List them with SHOW ATTRIBUTES, or ask an administrator to create the token.");
          }
        });
    return attributes;
  }

  /**
   * Returns whether the creator is an administrator or has all of the values. Row filters read
   * unmasked data, so a freely chosen value could reveal the content of a masked column.
   */
  static boolean mayAssign(Caller creator, Map<String, List<String>> attributes) {
    return creator.admin()
        || attributes.keySet().stream()
            .allMatch(
                name ->
                    creator
                        .attributes()
                        .getOrDefault(name, List.of())
                        .containsAll(attributes.get(name)));
  }
}
