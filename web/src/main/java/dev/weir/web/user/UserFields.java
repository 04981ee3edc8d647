package dev.weir.web.user;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the fields of a user. Each method returns the value to store or throws BAD_REQUEST. */
final class UserFields {
  /** Leaves room for the generation in the metadata DB's columns for user IDs. */
  private static final int NAME_LENGTH_MAX = 100;

  private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}._@+'-]*");

  private UserFields() {}

  static String name(@Nullable String name) {
    if (name == null || name.length() > NAME_LENGTH_MAX || !NAME.matcher(name).matches()) {
      throw invalid(
          "The user name is missing or not valid.",
          "Start with a letter or digit, and use at most "
              + NAME_LENGTH_MAX
              + " letters, digits and the characters . _ @ + ' -.");
    }
    return name;
  }

  static String displayName(String displayName) {
    String text = displayName.strip();
    if (text.isEmpty()
        || text.length() > NAME_LENGTH_MAX
        || text.codePoints().anyMatch(Character::isISOControl)) {
      throw invalid(
          "The display name is not valid.",
          "Use 1 to " + NAME_LENGTH_MAX + " printable characters.");
    }
    return text;
  }

  /** Accepts the empty string, which stands for no address. */
  static String email(String email) {
    String text = email.strip();
    if (!text.isEmpty() && !UserDirectory.isEmail(text)) {
      throw invalid(
          "The email address is not valid.", "Specify one address, such as ada@example.com.");
    }
    return text;
  }

  static WeirException invalid(String message, String hint) {
    return new WeirException(ErrorCode.BAD_REQUEST, message, hint);
  }
}
