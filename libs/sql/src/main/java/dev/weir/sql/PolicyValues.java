package dev.weir.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Replaces the user's name and attributes in a row filter or mask with literals. Stateless. */
public final class PolicyValues {
  /** Unlike {@code user}, these names mean the user's name even without parentheses. */
  public static final List<String> USER_KEYWORDS = List.of("current_user", "session_user");

  /**
   * A use of a value.
   *
   * @param attribute null for the user's name
   * @param inList whether it is an element of an IN list
   * @param list whether it is the whole right operand of IN
   */
  private record Use(int start, int end, @Nullable String attribute, boolean inList, boolean list) {
    EditedText.Edit replaceWith(String literals) {
      return new EditedText.Edit(start, end, inList ? literals : "(" + literals + ")");
    }
  }

  private PolicyValues() {}

  /**
   * Returns the expression for one user; empty if an attribute is missing.
   *
   * @param attributes gives the values of a lowercase name, or null
   * @throws SqlSyntaxException if a call is malformed, or an attribute has several values outside
   *     IN
   */
  public static Optional<String> bind(
      String expression, String user, Function<String, @Nullable List<String>> attributes) {
    List<EditedText.Edit> edits = new ArrayList<>();
    for (Use use : find(expression)) {
      List<String> values =
          use.attribute() == null ? List.of(user) : attributes.apply(use.attribute());
      if (values == null || values.isEmpty()) {
        return Optional.empty();
      }
      if (values.size() > 1 && !use.inList() && !use.list()) {
        throw new SqlSyntaxException(
            "the attribute "
                + use.attribute()
                + " has several values, which only IN (user_attribute(…)) accepts",
            null,
            use.start(),
            use.end() - use.start());
      }
      edits.add(
          use.replaceWith(values.stream().map(SqlText::string).collect(Collectors.joining(", "))));
    }
    return Optional.of(EditedText.of(expression, edits).text());
  }

  /** Returns the expression with NULL for each value, to check it without a user. */
  public static String withNulls(String expression) {
    return EditedText.of(
            expression, find(expression).stream().map(use -> use.replaceWith("NULL")).toList())
        .text();
  }

  /** Returns whether the expression uses the user's name or an attribute. */
  public static boolean isPersonal(String expression) {
    return !find(expression).isEmpty();
  }

  /** Returns the lowercase names of the attributes that the expression uses. */
  public static Set<String> attributes(String expression) {
    return find(expression).stream()
        .map(Use::attribute)
        .filter(Objects::nonNull)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static List<Use> find(String expression) {
    TokenSpan tokens = TokenSpan.of(expression);
    List<Use> uses = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      if (tokens.is(i - 1, ".")) {
        continue;
      }
      if (token.isNamed("user_attribute") && tokens.is(i + 1, "(")) {
        if (tokens.at(i + 2).kind() != Token.Kind.STRING || !tokens.is(i + 3, ")")) {
          throw new SqlSyntaxException(
              "user_attribute takes one string literal, as in user_attribute('region')",
              null,
              token.start(),
              token.length());
        }
        uses.add(use(tokens, i, i + 3, ColumnReferences.fold(tokens.get(i + 2).value())));
      } else if (token.isWordIn(UserFunctions.NAMES) && tokens.is(i + 1, "(", ")")) {
        uses.add(use(tokens, i, i + 2, null));
      } else if (token.isWordIn(USER_KEYWORDS)) {
        uses.add(use(tokens, i, i, null));
      }
    }
    return uses;
  }

  private static Use use(TokenSpan tokens, int first, int last, @Nullable String attribute) {
    int open = first - 1;
    while (open >= 0 && tokens.closing(open) < last) {
      open--;
    }
    boolean inList =
        tokens.is(open - 1, "IN", "(")
            && !PolicySubqueries.opensQuery(tokens, open)
            && tokens.at(first - 1).isSymbolIn("(,")
            && tokens.at(last + 1).isSymbolIn(",)");
    return new Use(
        tokens.get(first).start(),
        tokens.get(last).end(),
        attribute,
        inList,
        tokens.is(first - 1, "IN"));
  }
}
