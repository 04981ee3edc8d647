package dev.weir.web.catalog;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.api.catalog.DescriptionRequest;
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
  static void check(DescriptionRequest request) {
    if (Stream.of(request.doc(), request.owner(), request.tags(), request.columns())
        .allMatch(Objects::isNull)) {
      throw badRequest("The request contains no changes.", "Specify doc, owner, tags or columns.");
    }
    checkText("The description", request.doc(), DOC_MAX);
    checkLine("The owner", request.owner(), OWNER_MAX);
    checkTags("the table", request.tags());
    if (request.columns() != null) {
      request
          .columns()
          .forEach(
              (name, column) -> {
                if (column == null) {
                  throw badRequest(
                      "The entry for column '" + name + "' is null.",
                      "Omit the column, or specify its doc or tags.");
                }
                checkText("The description of " + name, column.doc(), DOC_MAX);
                checkTags("column " + name, column.tags());
              });
    }
  }

  private static void checkTags(String subject, @Nullable List<String> tags) {
    if (tags == null) {
      return;
    }
    if (tags.size() > TAGS_MAX) {
      throw badRequest(
          "Too many tags for " + subject + ": " + tags.size() + ".",
          "Use at most " + TAGS_MAX + " tags.");
    }
    for (String tag : tags) {
      if (tag == null || tag.isBlank() || tag.contains(",")) {
        throw badRequest(
            "A tag of " + subject + " is empty or contains a comma.",
            "Use one or more words without commas for each tag.");
      }
      checkLine("The tag '" + tag + "'", tag, TAG_MAX);
    }
  }

  private static void checkLine(String label, @Nullable String text, int lengthMax) {
    checkText(label, text, lengthMax);
    if (text != null && text.lines().count() > 1) {
      throw badRequest(label + " contains a line break.", "Use a single line.");
    }
  }

  private static void checkText(String label, @Nullable String text, int lengthMax) {
    if (text == null) {
      return;
    }
    if (text.length() > lengthMax) {
      throw badRequest(
          label + " is too long: " + text.length() + " characters.",
          "Use at most " + lengthMax + " characters.");
    }
    boolean hasControlChars =
        text.chars().anyMatch(c -> Character.isISOControl(c) && "\n\r\t".indexOf(c) < 0);
    if (hasControlChars || !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw badRequest(
          label + " contains control characters or invalid Unicode.", "Remove those characters.");
    }
  }

  private static WeirException badRequest(String message, String hint) {
    return new WeirException(ErrorCode.BAD_REQUEST, message, hint);
  }
}
