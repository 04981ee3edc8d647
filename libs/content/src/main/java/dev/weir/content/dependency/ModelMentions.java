package dev.weir.content.dependency;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.content.dependency.ModelRenames.Kind;
import dev.weir.content.dependency.ModelRenames.Name;
import dev.weir.content.sqlchart.SqlModels;
import dev.weir.sql.TokenSpan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The fields and measures of one model that hand-written SQL mentions. It reads tokens, because
 * stored SQL need not be valid. A name that can also be an alias, or a column of another table, is
 * only a possible mention.
 */
public final class ModelMentions {
  private static final List<String> QUERY_STARTS = List.of("SELECT", "FROM", "PIVOT", "UNPIVOT");
  private static final Set<String> SET_OPERATORS = Set.of("UNION", "EXCEPT", "INTERSECT");
  private static final Set<String> WRITES = Set.of("INSERT", "MERGE", "CREATE");
  private static final int DEPTH_MAX = 200;

  private final TokenSpan statement;
  private final String model;
  private final Map<Name, Effect> names = new HashMap<>();
  private boolean selectsAll;

  private ModelMentions(String sql, String model) {
    this.statement = TokenSpan.of(sql);
    this.model = model;
  }

  /** Lists the models in the SQL of a dashboard, notebook or report. */
  public static List<String> listModels(JsonNode resource) {
    return Stream.of("sql", "optionsSql")
        .flatMap(property -> resource.path("spec").findValuesAsText(property).stream())
        .flatMap(sql -> SqlModels.list(sql).stream())
        .distinct()
        .toList();
  }

  static ModelMentions of(String sql, String model) {
    ModelMentions mentions = new ModelMentions(sql, model);
    mentions.visit(mentions.statement, 0);
    if (mentions.selectsAll) {
      // The star passes every field on to the queries around it.
      TokenSpan all = mentions.statement;
      IntStream.range(0, all.size())
          .filter(i -> isUse(all, i))
          .mapToObj(i -> nameAt(all, i))
          .filter(name -> name.kind() != Kind.MEASURE)
          .forEach(name -> mentions.names.merge(name, Effect.POSSIBLE, Effect::or));
    }
    return mentions;
  }

  /** Returns the effect on the SQL if the model loses the names that pass a test. */
  Effect predict(Predicate<Name> lost) {
    return names.keySet().stream().filter(lost).map(names::get).reduce(Effect.NONE, Effect::or);
  }

  /** Returns whether a star selects the model's fields. */
  boolean selectsAll() {
    return selectsAll;
  }

  /** Returns whether the statement can depend on the number or names of a star's columns. */
  boolean dependsOnPositions() {
    return statement.containsWord(SET_OPERATORS) || statement.containsWord(WRITES);
  }

  /** Finds the SELECTs that have the model in their FROM clause. */
  private void visit(TokenSpan query, int depth) {
    for (TokenSpan select : query.split(i -> query.get(i).isWordIn(SET_OPERATORS))) {
      int start = select.find(i -> select.get(i).isWordIn(QUERY_STARTS));
      TokenSpan body = select.from(start);
      listOwn(body)
          .filter(i -> SqlModels.nameAt(body, i).filter(model::equals).isPresent())
          .forEach(i -> addSelect(body, i));
      visitSubqueries(select, depth);
    }
  }

  private void visitSubqueries(TokenSpan tokens, int depth) {
    if (depth > DEPTH_MAX) {
      selectsAll = true;
      return;
    }
    tokens
        .topLevel()
        .filter(i -> tokens.get(i).isOpeningBracket())
        .forEach(i -> visit(tokens.inside(i), depth + 1));
  }

  /** Lists the indexes of a SELECT's tokens outside its subqueries. */
  private static IntStream listOwn(TokenSpan select) {
    return IntStream.iterate(
        0, i -> i < select.size(), i -> select.startsQuery(i + 1) ? select.after(i) : i + 1);
  }

  private void addSelect(TokenSpan select, int use) {
    int label = select.after(use + 1) + (select.is(select.after(use + 1), "AS") ? 1 : 0);
    int order = select.find(i -> select.is(i, "ORDER", "BY"));
    boolean[] own = new boolean[select.size()];
    listOwn(select).forEach(i -> own[i] = true);
    selectsAll |= select.find(i -> select.is(i, "SELECT")) == select.size();
    Map<Name, Integer> aliases = new HashMap<>();
    for (int i = 0; i < select.size(); i++) {
      selectsAll |= own[i] && isStar(select, i);
      boolean table =
          (select.is(i - 1, "JOIN") || select.is(i - 1, "FROM")) && !select.is(i + 1, ".");
      if (select.get(i).isName() && (table || isAlias(select, i))) {
        aliases.putIfAbsent(new Name(Kind.JOIN, select.get(i).value()), i);
        if (own[i] && !table) {
          aliases.putIfAbsent(new Name(Kind.COLUMN, select.get(i).value()), i);
        }
      }
    }
    for (int i = 0; i < select.size(); i++) {
      boolean qualified = select.is(i - 1, ".");
      if (!isUse(select, i) || (qualified && !isLabel(select, i - 2, label))) {
        continue;
      }
      Name name = nameAt(select, i);
      Effect effect = own[i] ? Effect.CERTAIN : Effect.POSSIBLE;
      Integer alias = qualified ? null : aliases.get(name);
      if (name.kind() == Kind.MEASURE) {
        // The measure in a subquery belongs to that subquery's model.
        effect = own[i] ? effect : Effect.NONE;
      } else if (name.kind() == Kind.JOIN && alias != null && select.is(i + 1, ".")) {
        effect = alias > use ? Effect.NONE : Effect.POSSIBLE;
      } else if (name.kind() == Kind.COLUMN && alias != null && alias < i) {
        // Only as a sort key does an alias take precedence over a field.
        boolean sortKey = i > order && (select.is(i - 1, "BY") || select.is(i - 1, ","));
        effect = sortKey ? Effect.NONE : Effect.POSSIBLE;
      }
      names.merge(name, effect, Effect::or);
    }
  }

  private boolean isLabel(TokenSpan select, int index, int label) {
    return select.at(index).isNamed(model)
        || (select.at(label).isName() && select.at(index).isNamed(select.get(label).value()));
  }

  private static boolean isStar(TokenSpan tokens, int index) {
    return tokens.is(index, "COLUMNS", "(")
        || (tokens.is(index, "*")
            && (tokens.at(index - 1).isSymbolIn(".,")
                || endsDistinctOn(tokens, index - 1)
                || tokens.at(index - 1).isWordIn(List.of("SELECT", "DISTINCT"))));
  }

  /** Recognizes an alias after AS, a parenthesis, or the name of a joined table. */
  private static boolean isAlias(TokenSpan tokens, int index) {
    if (tokens.is(index - 1, ")") && endsDistinctOn(tokens, index - 1)) {
      return false;
    }
    int table = tokens.is(index - 2, ".") ? index - 3 : index - 1;
    return tokens.is(index - 1, "AS")
        || (tokens.is(index - 1, ")") && tokens.at(index + 1).isSymbolIn(","))
        || tokens.is(index - 1, ")", tokens.get(index).text(), "FROM")
        || (tokens.at(index - 1).isName()
            && (tokens.is(table - 1, "JOIN") || tokens.is(table - 1, "FROM"))
            && !tokens.at(index - 1).isWordIn(List.of("NOT", "CASE")));
  }

  private static boolean endsDistinctOn(TokenSpan tokens, int parenthesis) {
    return tokens.is(0, "SELECT", "DISTINCT", "ON", "(") && tokens.closing(3) == parenthesis;
  }

  private static boolean isUse(TokenSpan tokens, int index) {
    return tokens.get(index).isName()
        && !tokens.is(index + 1, "(")
        && !tokens.is(index - 1, "JOIN")
        && !isAlias(tokens, index);
  }

  private static Name nameAt(TokenSpan tokens, int index) {
    String name = tokens.get(index).value();
    if (tokens.is(index - 2, "MEASURE", "(")
        || (tokens.is(index - 4, "MEASURE", "(") && tokens.is(index - 1, "."))) {
      return new Name(Kind.MEASURE, name);
    }
    return tokens.is(index + 1, ".") || name.contains(".")
        ? new Name(Kind.JOIN, name.split("\\.", -1)[0])
        : new Name(Kind.COLUMN, name);
  }
}
