package dev.weir.web.catalog;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.api.DescriptionRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates the descriptions, owner and tags of a table and its columns. Pure functions. */
final class DescriptionLimits {
  /** Maximum description length in characters, the same as in a Table resource. */
  static final int DOC_MAX = 10_000;

  static final int OWNER_MAX = 200;
  static final int TAGS_MAX = 20;
  static final int TAG_MAX = 50;

  private DescriptionLimits() {}

  /**
   * Validates a request.
   *
   * @throws WeirException BAD_REQUEST for the first value that is too long or cannot be stored
   */
  static void check(DescriptionRequest wanted) {
    if (Stream.of(wanted.doc(), wanted.owner(), wanted.tags(), wanted.columns())
        .allMatch(Objects::isNull)) {
      throw refused("The request contains no changes.", "Specify doc, owner, tags or columns.");
    }
    checkText("The description", wanted.doc(), DOC_MAX);
    checkLine("The owner", wanted.owner(), OWNER_MAX);
    checkTags("the table", wanted.tags());
    if (wanted.columns() != null) {
      wanted
          .columns()
          .forEach(
              (name, column) -> {
                if (column == null) {
                  throw refused(
                      "The entry for column '" + name + "' is null.",
                      "Omit the column, or specify its doc or tags.");
                }
                checkText("The description of " + name, column.doc(), DOC_MAX);
                checkTags("column " + name, column.tags());
              });
    }
  }

  private static void checkTags(String whose, @Nullable List<String> tags) {
    if (tags == null) {
      return;
    }
    if (tags.size() > TAGS_MAX) {
      throw refused(
          "Too many tags for " + whose + ": " + tags.size() + ".",
          "Use at most " + TAGS_MAX + " tags.");
    }
    for (String tag : tags) {
      if (tag == null || tag.isBlank() || tag.contains(",")) {
        throw refused(
            "A tag of " + whose + " is empty or contains a comma.",
            "Use one or more words without commas for each tag.");
      }
      checkLine("The tag '" + tag + "'", tag, TAG_MAX);
    }
  }

  private static void checkLine(String what, @Nullable String text, int lettersMax) {
    checkText(what, text, lettersMax);
    if (text != null && text.lines().count() > 1) {
      throw refused(what + " contains a line break.", "Use a single line.");
    }
  }

  private static void checkText(String what, @Nullable String text, int lettersMax) {
    if (text == null) {
      return;
    }
    if (text.length() > lettersMax) {
      throw refused(
          what + " is too long: " + text.length() + " characters.",
          "Use at most " + lettersMax + " characters.");
    }
    boolean commands =
        text.chars().anyMatch(c -> Character.isISOControl(c) && "\n\r\t".indexOf(c) < 0);
    if (commands || !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw refused(
          what + " contains control characters or invalid Unicode.", "Remove those characters.");
    }
  }

  private static WeirException refused(String message, String hint) {
    return new WeirException(ErrorCode.BAD_REQUEST, message, hint);
  }
}
