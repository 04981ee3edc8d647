package dev.weir.content;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.Patterns;
import java.util.regex.Pattern;

/**
 * The identifier of a dashboard or notebook in URLs: {@code NAME} in the {@code default} namespace,
 * otherwise {@code NAMESPACE~NAME}.
 */
public record Slug(String namespace, String name) {
  private static final char SEPARATOR = '~';
  private static final Pattern OBJECT_NAME = Pattern.compile(Patterns.OBJECT_NAME);

  /**
   * Parses a slug.
   *
   * @throws WeirException RESOURCE_NOT_FOUND if the slug is malformed
   */
  public static Slug parse(String text) {
    int separator = text.indexOf(SEPARATOR);
    Slug slug =
        separator < 0
            ? new Slug(ApiGroup.DEFAULT_NAMESPACE, text)
            : new Slug(text.substring(0, separator), text.substring(separator + 1));
    if (!isObjectName(slug.namespace) || !isObjectName(slug.name) || !slug.text().equals(text)) {
      throw new WeirException(
          ErrorCode.RESOURCE_NOT_FOUND,
          "'" + Excerpts.of(text, 100) + "' is not a valid object name.",
          "Use lowercase letters, digits, '-' and '.'. For a namespace other than "
              + "'default', write NAMESPACE~NAME.");
    }
    return slug;
  }

  /** Returns the slug as it appears in URLs. */
  public String text() {
    return namespace.equals(ApiGroup.DEFAULT_NAMESPACE) ? name : namespace + SEPARATOR + name;
  }

  /**
   * Returns the slug as {@code namespace/name}, the form used in messages and to identify the
   * origin of a query.
   */
  public String label() {
    return namespace + "/" + name;
  }

  private static boolean isObjectName(String text) {
    return text.length() <= Patterns.OBJECT_NAME_MAX && OBJECT_NAME.matcher(text).matches();
  }
}
