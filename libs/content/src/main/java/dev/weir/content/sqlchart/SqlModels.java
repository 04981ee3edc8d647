package dev.weir.content.sqlchart;

import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the uses of {@code MODEL('name')} in SQL, which need not be valid. Pure functions. */
public final class SqlModels {
  private static final int DEPTH_MAX = 20;

  private SqlModels() {}

  /** Lists the names of the models. */
  public static List<String> list(String sql) {
    TokenSpan tokens = TokenSpan.of(sql);
    return IntStream.range(0, tokens.size())
        .mapToObj(i -> nameAt(tokens, i))
        .flatMap(Optional::stream)
        .distinct()
        .toList();
  }

  /** Returns the name of the model whose use begins at an index. */
  public static Optional<String> nameAt(TokenSpan tokens, int index) {
    Token name = tokens.at(index + 2);
    // The escapes of an E-string can be invalid.
    return tokens.is(index + 1, "(")
            && tokens.at(index).isNamed("model")
            && name.kind() == Token.Kind.STRING
            && name.text().startsWith("'")
        ? Optional.of(name.value())
        : Optional.empty();
  }

  /**
   * Returns whether a condition on a model restricts the rows of a query like one in its WHERE
   * clause: the model occurs once, as the first entry of the FROM clause, and no outer join can
   * supply NULL for it.
   */
  public static boolean suppliesRows(String sql, String model) {
    TokenSpan tokens = TokenSpan.of(sql).withoutSemicolons();
    try {
      return IntStream.range(0, tokens.size()).filter(i -> isAt(tokens, i, model)).count() == 1
          && suppliesRows(new Select.Subquery(tokens, Map.of()), model, 0);
    } catch (SqlSyntaxException invalidEscape) {
      return false;
    }
  }

  private static boolean suppliesRows(Select.Subquery query, String model, int depth) {
    Select select = query.parse().orElse(null);
    if (select == null || depth > DEPTH_MAX) {
      return false;
    }
    TokenSpan from = select.clause("FROM");
    if (isAt(from, 0, model)) {
      List<String> preserveRight = List.of("RIGHT", "FULL", "POSITIONAL");
      return from.topLevel().noneMatch(i -> from.get(i).isWordIn(preserveRight));
    }
    return Relation.only(select)
        .map(Relation::subquery)
        .filter(inner -> suppliesRows(inner, model, depth + 1))
        .isPresent();
  }

  private static boolean isAt(TokenSpan tokens, int index, String model) {
    return nameAt(tokens, index).filter(model::equals).isPresent();
  }
}
